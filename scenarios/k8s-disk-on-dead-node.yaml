scenario: 1
name: k8s-disk-on-dead-node
about: >-
  A database loses its node. Kubernetes creates a new pod, but the old one stays Terminating and keeps their
  ReadWriteOnce disk, for as long as the node is away. The taint out-of-service frees the disk, with its data.
cluster: {orchestrator: kubernetes, control-planes: 1, workers: 2}
files:
  db.yaml: |
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: disk-1}
    spec: {capacity: {storage: 10Gi}, accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: disk-1}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: data}
    spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: db}
    spec:
      strategy: {type: Recreate}
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers: [{name: db, image: redis, volumeMounts: [{name: data, mountPath: /data}]}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
steps:
  - {at: 5s, kubectl: cordon w2}
  - {at: 6s, kubectl: apply -f db.yaml}
  - {at: 25s, kubectl: uncordon w2}
  - {at: 26s, kubectl: "exec deployment/db -- sh -c 'echo 42 orders > /data/orders'"}
  - {at: 30s, crash: w1}
  - {at: 7m, kubectl: get events --field-selector reason=FailedAttachVolume, shows: Multi-Attach error}
  - {at: 14m, kubectl: get volumeattachments, shows: w1}
  - {at: 14m, explain: db, shows: "disk-1, which w1 holds"}
  # Only for a machine that is really off: one that still writes to the disk would damage it.
  - {at: 15m, id: taint, kubectl: "taint node w1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"}
  - {at: 16m, kubectl: exec deployment/db -- cat /data/orders, shows: 42 orders}
expect:
  always:
    - {from: 31s, to: 15m, that: "running(db) == 0"}
  eventually:
    - {after: taint, within: 45s, that: "running(db) == 1"}
