scenario: 1
name: unbound-volume-deleted
about: A provisioned volume is deleted before it is bound.
cluster: {orchestrator: kubernetes, control-planes: 1, workers: 1}
files:
  claim.yaml: |
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata:
      name: data
      annotations:
        volume.kubernetes.io/selected-node: w1
        volume.kubernetes.io/storage-provisioner: swarmsim.dev/local-path
        volume.beta.kubernetes.io/storage-provisioner: swarmsim.dev/local-path
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
steps:
  - {at: 10s, pause: cp1, process: controller-manager, for: 2s}
  - {at: 11s, kubectl: create -f claim.yaml}
  # The controllers run just long enough to ask for the volume.
  - {at: 11.5s, stall: cp1, for: 1s}
  - {at: 12.2s, pause: cp1, process: controller-manager, for: 2s}
  - {at: 13s, kubectl: delete pv --all --wait=false, shows: deleted}
  - {at: 14s, kubectl: get pvc data, shows: Pending}
  - {at: 30s, kubectl: get pvc data, shows: Bound}
