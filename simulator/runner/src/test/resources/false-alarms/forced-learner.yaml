scenario: 1
name: forced-learner
about: A learner misses its promotion, and is then forced to a new cluster, so it exits at each start.
cluster: {orchestrator: kubernetes, control-planes: 2, workers: 1}
steps:
  - {at: 10s, on: cp1, etcdctl: member remove cp2}
  - {at: 11s, on: cp1, etcdctl: member add cp2 --peer-urls https://cp2:2380 --learner}
  - {at: 12s, on: cp2, etcd: --data-dir /new}
  - {at: 20s, isolate: cp2}
  - {at: 20s, on: cp1, etcdctl: member promote cp2}
  - {at: 21s, on: cp2, etcd: --force-new-cluster}
# No quorum can return. The false alarm was to demand one, so "untested" is the right result.
liveness: {heal: 30s, core: all, converge-within: 2m, may-be-untested: true}
