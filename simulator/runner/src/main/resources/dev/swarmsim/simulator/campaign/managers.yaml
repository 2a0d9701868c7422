scenario: 1
name: managers-campaign
about: >-
  Nodes of a swarm join, leave and change their roles, and managers are locked, forced and restored, while machines,
  links and disks fail. No check may fail, also in ten quiet minutes at the end. If a quorum is left, the swarm must converge.
seeds: 0..99999
cluster: {managers: 5, workers: 2, spare: 1}
network: {wire: direct}
steps:
  - {at: 5s, on: m1, docker: service create --detach --name s0 --replicas 3 nginx, may-fail: true}
random:
  pick: 3..9
  from: [swarm-members, swarm-members, swarm-members, swarm-reinstall, swarm-reinstall, swarm-force, swarm-force,
         swarm-restore, swarm-restore, swarm-autolock,
         topple, crash, crash-at, kill, pause, partition, isolate, delay, slow-disk, disk-error]
  during: 10s..110s
  for: log:1s..40s
  budget: none
  operations: 4..16
  may-be-untested: true
  commands: [create, create, scale, scale, update, rm, promote, demote]
  vary:
    managers: {any: [1, 2, 3, 3, 3, 5]}
    settings: {any: [{}, {}, {snapshot-every: log:20..200, entries-kept: 5}]}
    network: {any: [{wire: direct, delay: {min: 0.2ms, exp: 0.3ms}}, {wire: direct, delay: {min: 1ms, exp: 20ms}}]}
# The faults and the drawn commands have ended after about four minutes.
liveness: {heal: 14m, core: all, converge-within: 5m, may-be-untested: true}
expect:
  sometimes: [membership-changed, leadership-transferred, snapshot-installed, {that: managers == 4}, {that: leaders == 2}]
limits: {events: 2000000}
