scenario: 1
name: k8s-story-slow-syncs
about: >-
  Each sync of etcd's disk takes seven seconds. Writes time out, and the controller manager cannot renew its lease, so
  it exits. After k3s issue 2853, where that ended the whole server, because k3s is one process. With kubeadm, etcd
  and the API server keep running, and so do the pods.
cluster: {orchestrator: kubernetes, control-planes: 1, workers: 1}
steps:
  - {at: 10s, kubectl: create deployment web --image nginx}
  - {at: 20s, slow-disk: cp1, sync: 7450ms, for: 40s}
  - {at: 22s, kubectl: create configmap note, refused: timed out}
  - {at: 50s, explain: etcd, shows: [its last sync took 7, cannot renew their leases]}
  - {at: 90s, kubectl: "get lease -n kube-system kube-controller-manager -o yaml", shows: "leaseTransitions: 1"}
expect:
  always:
    - {from: 15s, that: running(web) == 1}
  never:
    - {from: 21s, to: 59s, that: writable}
