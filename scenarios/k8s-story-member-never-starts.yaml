scenario: 1
name: k8s-story-member-never-starts
about: >-
  A second member is added to an etcd of one, and never starts. The quorum is two now, so the member cannot be removed
  again. After etcd issue 3505. A forced new cluster is the way out; a learner would have avoided it.
cluster: {orchestrator: kubernetes, control-planes: 1, workers: 1, spare: 1}
steps:
  - {at: 10s, on: cp1, etcdctl: "member add n1 --peer-urls https://n1:2380", shows: added to cluster}
  - {at: 15s, on: cp1, etcdctl: member list --consistency=s, shows: unstarted}
  - {at: 16s, on: cp1, etcdctl: member remove n1, refused: context deadline exceeded}
  - {at: 25s, explain: etcd, shows: ["n1, which has never started, but counts as a voter", --force-new-cluster]}
  - {at: 30s, id: forced, on: cp1, etcd: --force-new-cluster}
  - {at: 35s, on: cp1, etcdctl: member list, lacks: unstarted}
expect:
  never:
    - {from: 11s, to: 30s, that: writable}
  eventually:
    - {after: forced, within: 5s, that: writable and control-planes == 1}
