# kubectl apply -k dist/kubernetes
# docs/operating/three-machines.md says what to create first: the secrets and the image.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: usher
labels:
  - pairs:
      app.kubernetes.io/name: usher
    includeSelectors: true
resources:
  - namespace.yaml
  - services.yaml
  - statefulset.yaml
  - network-policy.yaml
configMapGenerator:
  # A change gives the map a new name, so the nodes are restarted one at a time.
  - name: usher-config
    files: [node.conf]
images:
  - name: usher
    newName: registry.example.org/usher
    newTag: 0.10.0
