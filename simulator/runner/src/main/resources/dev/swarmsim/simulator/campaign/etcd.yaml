scenario: 1
name: etcd-campaign
about: >-
  The members of etcd change, and etcd is forced and restored, while machines, links and disks fail. No check may
  fail. If a quorum is left at the end, the cluster must converge once its programs are restarted.
seeds: 0..99999
cluster: {orchestrator: kubernetes, control-planes: 3, workers: 2, spare: 2}
steps:
  - {at: 5s, kubectl: create deployment s0 --image nginx --replicas 3, may-fail: true}
  - {at: 6s, kubectl: expose deployment s0 --port 80 --type NodePort, may-fail: true}
random:
  pick: 3..9
  from: [etcd-members, etcd-members, etcd-members, etcd-members, etcd-force, etcd-force, etcd-restore, etcd-restore,
         topple, crash, crash-at, kill-process, pause-process, partition, isolate, delay, slow-disk, disk-error]
  during: 10s..110s
  for: log:1s..40s
  budget: none
  operations: 4..16
  may-be-untested: true
  commands: [create, create, scale, scale, update, expose, rm]
  vary:
    control-planes: {any: [1, 3, 3, 3]}
    settings: {any: [{}, {snapshot-every: log:20..200}, {snapshot-every: log:20..200, pre-vote: false}]}
    network: {any: [{delay: {min: 0.2ms, exp: 0.3ms}}, {delay: {min: 1ms, exp: 20ms}}]}
# A node that was reset keeps its pods for 5 minutes after it is marked as lost.
liveness: {heal: 110s, core: all, converge-within: 12m, may-be-untested: true}
expect:
  sometimes: [membership-changed, leadership-transferred, snapshot-installed, {that: control-planes == 4}]
limits: {events: 5000000}
