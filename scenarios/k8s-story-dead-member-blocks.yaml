scenario: 1
name: k8s-story-dead-member-blocks
about: >-
  kubeadm reset wipes a control plane, but does not remove its member of etcd. The same machine can then never join
  again, because kubeadm asks every member for its health. After wksctl issue 284. Removing the member cures it.
cluster: {orchestrator: kubernetes, control-planes: 3, workers: 1}
steps:
  - {at: 10s, on: cp3, kubeadm: reset --force --skip-phases remove-etcd-member}
  - {at: 20s, on: cp3, kubeadm: join --control-plane, refused: "check-etcd: etcd cluster is not healthy"}
  - {at: 150s, on: cp1, etcdctl: member list, shows: "started, cp3"}
  - {at: 151s, on: cp1, etcdctl: member remove cp3}
  - {at: 160s, id: again, on: cp3, kubeadm: join --control-plane, shows: has joined the cluster}
expect:
  always:
    - {from: 11s, to: 150s, that: control-planes == 3 and up(control-planes) == 2}
  eventually:
    - {after: again, within: 30s, that: up(control-planes) == 3}
