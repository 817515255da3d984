# promtool test rules dist/prometheus/alerts.test.yml
rule_files: [alerts.yml]
evaluation_interval: 15s

tests:
  - name: a healthy cluster raises no alert
    interval: 15s
    input_series:
      - { series: 'up{job="usher", instance="n1"}', values: '1x120' }
      - { series: 'usher_ready{job="usher", instance="n1"}', values: '1x120' }
      - { series: 'usher_raft_leader{job="usher", instance="n1", group="system"}', values: '1x120' }
      - { series: 'usher_raft_leader{job="usher", instance="n2", group="system"}', values: '0x120' }
      - { series: 'usher_raft_term{job="usher", instance="n1", group="system"}', values: '3x60 4x60' }
      - { series: 'usher_raft_applied_index{job="usher", instance="n1", group="system"}', values: '0+900x120' }
      - { series: 'usher_raft_applied_index{job="usher", instance="n2", group="system"}', values: '0 0+900x119' }
      - { series: 'usher_peer_connected{job="usher", instance="n1", peer="n2"}', values: '1x120' }
      - { series: 'usher_certificate_remaining_seconds{job="usher", instance="n1"}', values: '2000000x120' }
      - { series: 'disk_free_bytes{job="usher", instance="n1"}', values: '50x120' }
      - { series: 'disk_total_bytes{job="usher", instance="n1"}', values: '100x120' }
      - { series: 'usher_disk_force_seconds_bucket{instance="n1", le="0.01"}', values: '0+1000x120' }
      - { series: 'usher_disk_force_seconds_bucket{instance="n1", le="+Inf"}', values: '0+1001x120' }
      - { series: 'jvm_gc_live_data_size_bytes{job="usher", instance="n1"}', values: '50x120' }
      - { series: 'jvm_gc_max_data_size_bytes{job="usher", instance="n1"}', values: '100x120' }
      - { series: 'usher_grpc_errors_total{job="usher", instance="n1", reason="INTERNAL"}', values: '7x120' }
      - { series: 'usher_grpc_errors_total{job="usher", instance="n1", reason="OVERLOADED"}', values: '7x120' }
      - { series: 'usher_provider_requests_seconds_count{job="usher", status="200"}', values: '0+100x120' }
      - { series: 'usher_provider_requests_seconds_count{job="usher", status="402"}', values: '0+50x120' }
      - { series: 'usher_provider_requests_seconds_count{job="usher", status="none"}', values: '0+1x120' }
      - { series: 'usher_pending_settlement_age_seconds{job="usher", kind="refund"}', values: '0+10x10 0x110' }
      - { series: 'usher_mail_stopped{job="usher", instance="n1"}', values: '1x10 0x110' }
      - { series: 'usher_mail_delay_seconds{job="usher", instance="n1"}', values: '0+5x120' }
      - { series: 'usher_mail_failed{job="usher", instance="n1"}', values: '1x120' }
      - { series: 'usher_archive_bytes{job="usher", instance="n1", group="seats-0"}', values: '600000000x120' }
      - { series: 'usher_webhook_delay_seconds{job="usher", instance="n1"}', values: '0+5x120' }
      - { series: 'usher_doctor_faults{job="usher", instance="n1", subject="backup"}', values: '0x120' }
    promql_expr_test:
      - expr: ALERTS
        eval_time: 29m
        exp_samples: []

  - name: every failure raises its alert
    interval: 15s
    input_series:
      - { series: 'up{job="usher", instance="n1"}', values: '0x120' }
      - { series: 'usher_ready{job="usher", instance="n1"}', values: '0x120' }
      - { series: 'usher_raft_leader{job="usher", instance="n1", group="system"}', values: '0x120' }
      - { series: 'usher_raft_leader{job="usher", instance="n2", group="system"}', values: '0x120' }
      - { series: 'usher_raft_term{job="usher", instance="n1", group="system"}', values: '0+1x120' }
      - { series: 'usher_raft_applied_index{job="usher", instance="n1", group="system"}', values: '5000x120' }
      - { series: 'usher_raft_applied_index{job="usher", instance="n2", group="system"}', values: '3000x120' }
      - { series: 'usher_peer_connected{job="usher", instance="n1", peer="n2"}', values: '0x120' }
      - { series: 'usher_certificate_remaining_seconds{job="usher", instance="n1"}', values: '1000000x120' }
      - { series: 'disk_free_bytes{job="usher", instance="n1"}', values: '9x120' }
      - { series: 'disk_total_bytes{job="usher", instance="n1"}', values: '100x120' }
      - { series: 'usher_disk_force_seconds_bucket{instance="n1", le="0.05"}', values: '0+90x120' }
      - { series: 'usher_disk_force_seconds_bucket{instance="n1", le="0.1"}', values: '0+100x120' }
      - { series: 'usher_disk_force_seconds_bucket{instance="n1", le="+Inf"}', values: '0+100x120' }
      - { series: 'jvm_gc_live_data_size_bytes{job="usher", instance="n1"}', values: '65x120' }
      - { series: 'jvm_gc_max_data_size_bytes{job="usher", instance="n1"}', values: '100x120' }
      - { series: 'usher_grpc_errors_total{job="usher", instance="n1", reason="INTERNAL"}', values: '0x110 1x10' }
      - { series: 'usher_grpc_errors_total{job="usher", instance="n1", reason="OVERLOADED"}', values: '0+30x120' }
      - series: 'usher_grpc_requests_seconds_bucket{job="usher", method="usher.order.v1.OrderService/CreateOrder", le="5"}'
        values: '0+90x120'
      - series: 'usher_grpc_requests_seconds_bucket{job="usher", method="usher.order.v1.OrderService/CreateOrder", le="10"}'
        values: '0+100x120'
      - series: 'usher_grpc_requests_seconds_bucket{job="usher", method="usher.order.v1.OrderService/CreateOrder", le="+Inf"}'
        values: '0+100x120'
      - { series: 'usher_provider_requests_seconds_count{job="usher", status="200"}', values: '0+90x120' }
      - { series: 'usher_provider_requests_seconds_count{job="usher", status="503"}', values: '0+10x120' }
      - { series: 'usher_pending_settlement_age_seconds{job="usher", kind="refund"}', values: '0+15x120' }
      - { series: 'usher_mail_stopped{job="usher", instance="n1"}', values: '1x120' }
      - { series: 'usher_mail_delay_seconds{job="usher", instance="n1"}', values: '1800+15x120' }
      - { series: 'usher_mail_failed{job="usher", instance="n1"}', values: '5x120' }
      - { series: 'usher_archive_bytes{job="usher", instance="n1", group="seats-0"}', values: '2200000000x120' }
      - { series: 'usher_mail_quarantined{job="usher", instance="n1"}', values: '1x120' }
      - { series: 'usher_webhook_switched_off{job="usher", instance="n1"}', values: '1x120' }
      - { series: 'usher_doctor_faults{job="usher", instance="n1", subject="backup"}', values: '1x120' }
      - { series: 'usher_doctor_faults{job="usher", instance="n2", subject="backup"}', values: '1x120' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 29m
        exp_samples:
          - { labels: '{alertname="UsherNodeDown"}', value: 1 }
          - { labels: '{alertname="UsherNodeNotReady"}', value: 1 }
          - { labels: '{alertname="UsherGroupWithoutLeader"}', value: 1 }
          - { labels: '{alertname="UsherLeaderChangesOften"}', value: 1 }
          - { labels: '{alertname="UsherReplicaBehind"}', value: 1 }
          - { labels: '{alertname="UsherLinkDown"}', value: 1 }
          - { labels: '{alertname="UsherCertificateExpires"}', value: 1 }
          - { labels: '{alertname="UsherDiskAlmostFull"}', value: 1 }
          - { labels: '{alertname="UsherLedgerLarge"}', value: 1 }
          - { labels: '{alertname="UsherDiskSlow"}', value: 1 }
          - { labels: '{alertname="UsherHeapAlmostFull"}', value: 1 }
          - { labels: '{alertname="UsherOverloaded"}', value: 1 }
          - { labels: '{alertname="UsherInternalErrors"}', value: 1 }
          - { labels: '{alertname="UsherBookingsSlow"}', value: 1 }
          - { labels: '{alertname="UsherProviderFails"}', value: 1 }
          - { labels: '{alertname="UsherSettlementsPending"}', value: 1 }
          - { labels: '{alertname="UsherMailStopped"}', value: 1 }
          - { labels: '{alertname="UsherMailDelayed"}', value: 1 }
          - { labels: '{alertname="UsherMailFailing"}', value: 1 }
          - { labels: '{alertname="UsherMailQuarantined"}', value: 1 }
          - { labels: '{alertname="UsherWebhookFails"}', value: 1 }
          - { labels: '{alertname="UsherDoctorFindsFault"}', value: 1 }

  - name: a node's first error raises its alert, also before the first scrape
    interval: 15s
    input_series:
      - { series: 'usher_grpc_errors_total{job="usher", instance="n1", reason="INTERNAL"}', values: '1x40' }
      - { series: 'usher_uptime_seconds{job="usher", instance="n1"}', values: '10+15x40' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 1m
        exp_samples:
          - { labels: '{alertname="UsherInternalErrors"}', value: 1 }
      - expr: ALERTS
        eval_time: 6m
        exp_samples: []

  - name: a provider that answers and rejects every payment raises its alert
    interval: 15s
    input_series:
      - { series: 'usher_provider_requests_seconds_count{job="usher", status="400"}', values: '0+1x40' }
      - { series: 'usher_doctor_faults{job="usher", instance="n1", subject="provider"}', values: '1x40' }
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing", severity="page"})
        eval_time: 6m
        exp_samples:
          - { labels: '{alertname="UsherProviderFails"}', value: 1 }
