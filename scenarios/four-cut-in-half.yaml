scenario: 1
name: four-cut-in-half
about: >-
  A partition splits four managers in half, and both sides lose quorum. A majority of four is three, so
  neither side can commit and the histories do not diverge. Four managers tolerate no more failures than
  three.
cluster: {managers: 4, workers: 2}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 2 nginx}
  - {at: 60s, id: cut, partition: [[m1, m2], [m3, m4]]}
  - {at: 110s, on: m1, docker: service ls, refused: "The swarm does not have a leader"}
  - {at: 110s, on: m3, docker: service ls, refused: "The swarm does not have a leader"}
  - {at: 3m, id: heal, heal: all}
  - {at: 5m, on: m3, docker: service create --name late nginx}
expect:
  at:
    - {time: 110s, that: "leader == none and running(web) == 2"}
  eventually:
    - {after: heal, within: 90s, that: "leader exists"}
    - {after: 5m, within: 60s, that: "running(late) == 1"}
