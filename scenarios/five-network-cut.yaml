scenario: 1
name: five-network-cut
about: >-
  A partition splits five managers into three and two. The majority keeps working and the minority stops.
  After the partition heals, the two catch up on everything that was committed without them.
cluster: {managers: 5, workers: 3}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 3 nginx}
  - {at: 60s, id: cut, partition: [[m1, m2, m3], [m4, m5]]}
  - {at: 2m, on: m2, docker: service create --name late --replicas 3 nginx}
  - {at: 2m, on: m4, docker: service ls, refused: "The swarm does not have a leader"}
  - {at: 4m, id: heal, heal: all}
  - {at: 6m, on: m4, docker: service ls, shows: [web, late]}
expect:
  at:
    - {time: 170s, that: "running(late) == 3"}
  settles:
    - {after: heal, within: 90s, that: "leader exists"}
