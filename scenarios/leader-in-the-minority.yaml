scenario: 1
name: leader-in-the-minority
about: >-
  A partition isolates the leader and one follower from three other managers. For a while the leader still
  serves reads from its local state. It checks its quorum every ten ticks, finds no majority and steps
  down. Meanwhile the other three elect a new leader.
cluster: {managers: 5, workers: 2}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 2 nginx}
  - {at: 60s, id: cut, isolate: [leader, one-follower]}
  - {at: 63s, on: m1, docker: service ls, shows: [web]}
  - {at: 2m, on: m1, docker: service ls, refused: "The swarm does not have a leader"}
  - {at: 4m, id: heal, heal: all}
expect:
  at:
    - {time: 2m, that: "leader exists and leader != m1"}
  settles:
    - {after: heal, within: 90s, that: "leader exists"}
