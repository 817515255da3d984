# Alert rules for Prometheus. They expect the nodes in a job named "usher"; prometheus.yml has an example.
# Each alert has an entry with the same name in docs/runbook.md.
groups:
  - name: usher
    rules:
      - alert: UsherNodeDown
        expr: up{job="usher"} == 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} does not answer."
          runbook_url: docs/runbook.md#ushernodedown

      - alert: UsherNodeNotReady
        expr: usher_ready == 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} is running but does not serve clients."
          runbook_url: docs/runbook.md#ushernodenotready

      - alert: UsherGroupWithoutLeader
        expr: sum by (job, group) (usher_raft_leader) < 1
        for: 10s
        labels: { severity: page }
        annotations:
          summary: "Group {{ $labels.group }} has no leader: its events cannot be sold."
          runbook_url: docs/runbook.md#ushergroupwithoutleader

      - alert: UsherLeaderChangesOften
        expr: max by (job, group) (changes(usher_raft_term[10m])) > 5
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Group {{ $labels.group }} had {{ $value }} elections in 10 minutes."
          runbook_url: docs/runbook.md#usherleaderchangesoften

      - alert: UsherReplicaBehind
        expr: |
          max by (job, group) (usher_raft_applied_index)
            - on (job, group) group_right () usher_raft_applied_index > 1000
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} is {{ $value }} entries behind in group {{ $labels.group }}."
          runbook_url: docs/runbook.md#usherreplicabehind

      - alert: UsherLinkDown
        expr: usher_peer_connected == 0
        for: 2m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} cannot reach {{ $labels.peer }}."
          runbook_url: docs/runbook.md#usherlinkdown

      - alert: UsherDiskAlmostFull
        expr: disk_free_bytes{job="usher"} / disk_total_bytes{job="usher"} < 0.1
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk free."
          runbook_url: docs/runbook.md#usherdiskalmostfull

      - alert: UsherLedgerLarge
        expr: max by (job, group) (usher_archive_bytes) > 2 * 1024 * 1024 * 1024
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Ledger and archive of {{ $labels.group }} have {{ $value | humanize1024 }}B."
          runbook_url: docs/runbook.md#usherledgerlarge

      - alert: UsherDiskSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(usher_disk_force_seconds_bucket[5m]))) > 0.05
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "1 % of the disk forces of {{ $labels.instance }} take over {{ $value | humanizeDuration }}."
          runbook_url: docs/runbook.md#usherdiskslow

      - alert: UsherHeapAlmostFull
        expr: jvm_gc_live_data_size_bytes{job="usher"} / jvm_gc_max_data_size_bytes{job="usher"} > 0.6
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} uses {{ $value | humanizePercentage }} of its heap. At 75 % it refuses new data."
          runbook_url: docs/runbook.md#usherheapalmostfull

      - alert: UsherOverloaded
        expr: sum by (job) (rate(usher_grpc_errors_total{reason="OVERLOADED"}[5m])) > 0.1
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "{{ $value | humanize }} requests a second are refused with OVERLOADED."
          runbook_url: docs/runbook.md#usheroverloaded

      - alert: UsherInternalErrors
        # The second part sees an error that came before the node's first scrape.
        expr: |
          sum by (instance) (increase(usher_grpc_errors_total{reason="INTERNAL"}[5m])) > 0
            or sum by (instance) (usher_grpc_errors_total{reason="INTERNAL"}) > 0
              and on (instance) usher_uptime_seconds < 300
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.instance }} had unexpected errors."
          runbook_url: docs/runbook.md#usherinternalerrors

      - alert: UsherBookingsSlow
        expr: |
          histogram_quantile(0.99, sum by (job, method, le) (rate(usher_grpc_requests_seconds_bucket{
            method=~".*/(CreateBooking|CreateOrder|PayReservation|SendMessage|ExchangeTickets|ChangeNight|SellTickets|SellOrder|PayBooking|PayOrder|Settle)"
          }[5m]))) > 5
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "1 % of the calls of {{ $labels.method }} take over {{ $value | humanizeDuration }}."
          runbook_url: docs/runbook.md#usherbookingsslow

      - alert: UsherProviderFails
        expr: |
          sum by (job) (rate(usher_provider_requests_seconds_count{status=~"none|401|429|5.."}[5m]))
            / sum by (job) (rate(usher_provider_requests_seconds_count[5m])) > 0.05
            or max by (job) (usher_doctor_faults{subject="provider"}) > 0
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "Payments fail at the provider. `usher doctor` names the cause."
          runbook_url: docs/runbook.md#usherproviderfails

      - alert: UsherSettlementsPending
        expr: max by (job, kind) (usher_pending_settlement_age_seconds) > 120
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "A {{ $labels.kind }} has been pending for {{ $value | humanizeDuration }}."
          runbook_url: docs/runbook.md#ushersettlementspending

      - alert: UsherMailStopped
        expr: usher_mail_stopped == 1
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "The mail server takes no mail from {{ $labels.instance }}, so buyers get no tickets by mail."
          runbook_url: docs/runbook.md#ushermailstopped

      - alert: UsherMailDelayed
        expr: max by (job) (usher_mail_delay_seconds) > 1800 or max by (job) (usher_table_rows{table="mail_waiting"}) > 100
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Mail is more than half an hour behind, or more than 100 mails are set aside."
          runbook_url: docs/runbook.md#ushermaildelayed

      - alert: UsherMailFailing
        expr: max by (job) (usher_mail_failed) >= 5
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The mails of {{ $value }} bookings were given up within an hour."
          runbook_url: docs/runbook.md#ushermailfailing

      - alert: UsherMailQuarantined
        expr: max by (job) (usher_mail_quarantined) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "Several leaders have died while they sent the same mail. It is not tried again by itself."
          runbook_url: docs/runbook.md#ushermailquarantined

      - alert: UsherWebhookFails
        expr: max by (job) (usher_webhook_delay_seconds) > 1800 or max by (job) (usher_webhook_switched_off) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "A webhook endpoint is more than half an hour behind, or has been switched off."
          runbook_url: docs/runbook.md#usherwebhookfails

      - alert: UsherCertificateExpires
        expr: usher_certificate_remaining_seconds < 14 * 86400
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires in {{ $value | humanizeDuration }}."
          runbook_url: docs/runbook.md#ushercertificateexpires

      - alert: UsherDoctorFindsFault
        expr: max by (job, subject) (usher_doctor_faults) > 0
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "The doctor has found a fault: {{ $labels.subject }}. `usher doctor` names the next step."
          runbook_url: docs/runbook.md#usherdoctorfindsfault
