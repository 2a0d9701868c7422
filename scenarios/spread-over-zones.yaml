scenario: 1
name: spread-over-zones
about: >-
  A placement preference spreads tasks evenly across zones. Zone a has one node and zone b has three. By
  default Swarm spreads across nodes, so most tasks land in zone b. With --placement-pref
  spread=node.labels.zone it balances zones first: half of the tasks survive the sudden loss of either
  zone, and the rest are replaced where there is room.
cluster: {managers: 1, workers: 4}
steps:
  - {at: 20s, on: m1, docker: node update --availability drain m1}
  - {at: 20s, on: m1, docker: node update --label-add zone=a w1}
  - {at: 20s, on: m1, docker: node update --label-add zone=b w2}
  - {at: 20s, on: m1, docker: node update --label-add zone=b w3}
  - {at: 20s, on: m1, docker: node update --label-add zone=b w4}
  - {at: 30s, on: m1, docker: service create --name even --replicas 8 nginx}
  - {at: 60s, on: m1, docker: "service create --name zoned --replicas 6 --placement-pref spread=node.labels.zone nginx"}
  - {at: 2m, id: outage, crash: [w2, w3, w4]}
expect:
  at:
    - {time: 119s, that: "running(even on w1) == 2 and running(zoned on w1) == 3"}
    - {time: 119s, that: "running(zoned on w2) == 1 and running(zoned on w3) == 1 and running(zoned on w4) == 1"}
    - {time: 125s, that: "running(zoned) == 3"}
  eventually:
    - {after: outage, within: 40s, that: "running(zoned on w1) == 6 and running(even on w1) == 8"}
