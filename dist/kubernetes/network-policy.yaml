# Anyone who can reach the ports between nodes controls the cluster.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: usher
spec:
  podSelector: {}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - { port: client }
        # for probes and Prometheus
        - { port: operations }
    - from:
        - podSelector: { matchLabels: { app.kubernetes.io/name: usher } }
      ports:
        - { port: peer }
        - { port: cluster }
