scenario: 1
name: k8s-story-second-control-plane
about: >-
  A second control plane joins, but its etcd cannot reach the first. After kubeadm issue 2507, in which that took the
  first one down; the report names no cause, so a closed port stands for it. kubeadm 1.34 adds a learner, which has no
  vote, so only the join fails. kubeadm 1.21 added a voter, as the last steps do: one of two is no quorum.
cluster: {orchestrator: kubernetes, control-planes: 1, workers: 1, spare: 1}
steps:
  - {at: 10s, firewall: [cp1, n1], port: 2380}
  - {at: 11s, on: n1, kubeadm: "join cp1:6443 --control-plane", refused: can only promote a learner member which is in sync}
  - {at: 140s, on: cp1, kubectl: create configmap works}
  - {at: 141s, on: cp1, etcdctl: member remove n1}
  - {at: 150s, on: cp1, etcdctl: "member add n1 --peer-urls https://n1:2380"}
  - {at: 160s, on: cp1, kubectl: create configmap fails, refused: timed out}
expect:
  always:
    - {from: 10s, to: 150s, that: writable}
  never:
    - {from: 151s, that: writable}
