scenario: 1
name: tenant
about: A tenant has a record, a secret, a volume claim and a deployment.
cluster: {orchestrator: kubernetes, control-planes: 3, workers: 2}
# The annotation selected-node gives a claim its volume without a pod.
files:
  acme-claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: acme, labels: {app: acme}, annotations: {volume.kubernetes.io/selected-node: w1}}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
steps:
  - {at: 0s, kubectl: create configmap acme --from-literal company=Acme}
  - {at: 0s, kubectl: create secret generic acme --from-literal user=acme}
  - {at: 0s, kubectl: apply -f acme-claim.yaml}
  - {at: 0s, kubectl: create deployment acme --image nginx}
