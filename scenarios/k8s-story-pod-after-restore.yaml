scenario: 1
name: k8s-story-pod-after-restore
about: >-
  etcd is restored, and the control plane restarts, but the kubelet does not. Its watch continues at a revision that is
  in the future now, so it keeps running a pod that the API does not have. After Kubernetes issue 131115.
cluster: {orchestrator: kubernetes, control-planes: 1, workers: 1}
steps:
  - {at: 10s, backup: cp1}
  - {at: 20s, kubectl: run ghost --image nginx}
  - {at: 60s, restore: cp1}
  - {at: 2m, kubectl: get pod ghost, refused: not found}
  - {at: 2m, explain: etcd, shows: [pod ghost was created, kubelet on w1]}
  - {at: 5m, id: cure, kill: w1, process: kubelet, for: 1s}
expect:
  always:
    - {from: 30s, to: 5m, that: running(ghost) == 1}
  eventually:
    - {after: cure, within: 1m, that: running(ghost) == 0}
