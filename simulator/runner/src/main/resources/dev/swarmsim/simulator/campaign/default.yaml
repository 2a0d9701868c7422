scenario: 1
name: default-campaign
about: >-  # Stored results include this text; changing it prevents resuming them.
  Up to five managers and three workers under any faults, while people go on working. Whatever happens, nothing
  unsafe may; and when a majority is made whole again, the swarm must come back to life.
seeds: 0..99999
cluster: {managers: 5, workers: 3}
network: {delay: {min: 0.2ms, exp: 0.3ms}, wire: direct}
steps:
  # On a bad network this command may still be waiting for a quorum when the first fault starts.
  - {at: 2s, id: begin, on: m1, docker: service create --detach --name s0 --replicas 2 nginx, may-fail: true}
swarm:
  pick: 2..14
  from: [
    topple, topple, crash, crash, crash-at, kill, pause, replace, slow, shrink,
    partition, partition, isolate, ring, bridge, delay, clog, swizzle, refuse, reset,
    lose, duplicate, reorder,
    rot, full, disk-error, stall, slow-disk, clock,
    die, hang, unhealthy, registry]
  during: 4s..80s
  for: log:500ms..40s
  budget: none
  operations: 6..30
  may-be-untested: true
  commands: [create, create, create, scale, scale, scale, update, rm, drain, promote, promote, demote, demote]
  vary:
    managers: {any: [3, 4, 5, 5]}
    workers: 0..3
    settings:
      any:
        - {}
        - {tick: 100ms, pre-vote: true, snapshot-every: 20, entries-kept: 5}
        # One entry per message, so that a leader can fail between two entries.
        - {tick: 100ms, message-bytes: 1, election-rules: paper}
        - {tick: 100ms, message-bytes: 1, snapshot-every: log:10..1000, entries-kept: 0..50}
        - {tick: 100ms, snapshot-every: log:10..1000, entries-kept: 0..50}
        # Two variants use the library's rules: saving before sending would hide some of its bugs.
        - {tick: 100ms, pre-vote: {any: [true, false]}, snapshot-every: log:10..1000, entries-kept: 0..50,
           election-rules: paper}
    network:
      any:
        - {wire: direct, delay: {min: 0.2ms, exp: 0.3ms}}
        - {wire: direct, delay: {min: 0.2ms, exp: 5ms}}
        - {wire: direct, delay: {min: 1ms, exp: 50ms}}
        - {wire: direct, delay: {min: 0.2ms, exp: 1ms}, model: datagram, loss: log:0.001..0.1,
           duplicate: log:0.001..0.1, reorder: true}
        # Delays long enough for messages to arrive in a later term.
        - {wire: direct, delay: {min: 1ms, exp: 50ms}, model: datagram, loss: log:0.01..0.2,
           duplicate: log:0.01..0.3, reorder: true}
# With etcd's rules and 20% loss, a bare majority can need dozens of elections.
liveness: {heal: 80s, core: random-majority, converge-within: 16m, may-be-untested: true}
expect:
  sometimes:
    - election
    - split-vote
    - leader-steps-down
    - log-truncated
    - snapshot-installed
    - manager-returns
    - membership-changed
    - node-down
    - node-returns
    - task-failed
    - task-rescheduled
    - update-completed
    - {that: "leaders == 2"}
    - {that: "not writable"}
limits: {events: 2000000}
