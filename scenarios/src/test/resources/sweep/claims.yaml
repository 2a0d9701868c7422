scenario: 1
name: claims
about: Two volume claims follow their deployments, and a third has no deployment.
cluster: {orchestrator: kubernetes, control-planes: 3, workers: 2}
# The annotation selected-node gives a claim its volume without a pod.
files:
  blog-claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: blog, labels: {app: blog}, annotations: {volume.kubernetes.io/selected-node: w1}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  retired-claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: retired, labels: {app: retired}, annotations: {volume.kubernetes.io/selected-node: w1}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
  shop-claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: shop, labels: {app: shop}, annotations: {volume.kubernetes.io/selected-node: w1}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
steps:
  - {at: 0s, kubectl: create deployment blog --image nginx}
  - {at: 0s, kubectl: apply -f blog-claim.yaml}
  - {at: 0s, kubectl: apply -f retired-claim.yaml}
  - {at: 1m, kubectl: create deployment shop --image nginx}
  - {at: 1m, kubectl: apply -f shop-claim.yaml}
