scenario: 1
name: three-network-cut
about: >-
  A partition isolates one of three managers. The side with two keeps working, and elects a new leader if
  needed. The isolated manager has no quorum and rejects requests.
cluster: {managers: 3, workers: 2}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 2 nginx}
  - {at: 60s, id: cut, isolate: leader}
  - {at: 2m, on: m1, docker: service ls, refused: "The swarm does not have a leader"}
  - {at: 2m, on: m2, docker: service create --name late --replicas 2 nginx}
  - {at: 4m, id: heal, heal: all}
  - {at: 6m, on: m1, docker: service ls, shows: [web, late]}
expect:
  settles:
    - {after: cut, within: 50s, to: heal, that: "leader == m2 or leader == m3"}
    - {after: 2m, within: 60s, that: "running(late) == 2"}
    - {after: heal, within: 90s, that: "leader exists"}
