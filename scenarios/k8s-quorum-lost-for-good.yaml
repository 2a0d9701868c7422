scenario: 1
name: k8s-quorum-lost-for-good
about: >-
  Two of three control planes are gone. The survivor cannot remove them, since that needs a quorum too. It forces a new
  cluster, and two spare machines join. When an old member returns, the new cluster tells it that it was removed.
cluster: {orchestrator: kubernetes, control-planes: 3, workers: 2, spare: 2}
steps:
  - {at: 10s, kubectl: create deployment web --image nginx --replicas 2}
  - {at: 20s, crash: [cp2, cp3]}
  - {at: 25s, on: cp1, etcdctl: member remove cp2, refused: context deadline exceeded}
  - {at: 40s, id: forced, on: cp1, etcd: --force-new-cluster}
  - {at: 45s, on: cp1, etcd: --force-new-cluster=false}
  - {at: 50s, on: n1, kubeadm: join --control-plane}
  - {at: 70s, on: n2, kubeadm: join --control-plane}
  - {at: 90s, restart: cp2}
  - {at: 100s, explain: etcd, shows: [permanently removed from the cluster, no write is given up]}
  - {at: 101s, crash: cp1}
  - {at: 110s, on: n1, kubectl: get deployment web, shows: 2/2}
ends: 3m
expect:
  always:
    - {from: 15s, that: running(web) == 2}
    - {from: 85s, that: control-planes == 3}
  eventually:
    - {after: forced, within: 5s, that: writable}
