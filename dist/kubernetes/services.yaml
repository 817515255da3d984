# For clients: any node answers any call. Put an Ingress or a load balancer in front of it.
apiVersion: v1
kind: Service
metadata:
  name: usher
spec:
  ports:
    - { name: grpc, port: 7101, targetPort: client }
---
# Gives each node its own name, even before it is ready: nodes need each other to become ready.
apiVersion: v1
kind: Service
metadata:
  name: usher-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  ports:
    - { name: peer, port: 7201, targetPort: peer }
    - { name: cluster, port: 7401, targetPort: cluster }
