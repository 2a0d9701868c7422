scenario: 1
name: one-per-node
about: >-
  A constraint and a limit of one replica per node leave a task pending. The service runs only on nodes
  labeled as having a fast disk, so the fourth task waits until another node gets the label.
cluster: {managers: 1, workers: 4}
steps:
  - {at: 20s, on: m1, docker: node update --label-add disk=ssd w1}
  - {at: 20s, on: m1, docker: node update --label-add disk=ssd w2}
  - {at: 20s, on: m1, docker: node update --label-add disk=ssd w3}
  - {at: 30s, on: m1, docker: service create --detach --name db --replicas 4 --replicas-max-per-node 1 --constraint node.labels.disk==ssd postgres}
  - {at: 60s, on: m1, docker: service ps --no-trunc db, shows: [Pending, max replicas per node limit exceed, scheduling constraints not satisfied on 2 nodes]}
  - {at: 2m, id: label, on: m1, docker: node update --label-add disk=SSD w4}
  - {at: 3m, id: unlabel, on: m1, docker: node update --label-rm disk w1}
expect:
  at:
    - {time: 119s, that: "running(db on w1) == 1 and running(db on w2) == 1 and running(db on w3) == 1 and pending(db) == 1"}
  eventually:
    - {after: label, within: 10s, that: "running(db on w4) == 1 and pending(db) == 0"}
    - {after: unlabel, within: 20s, that: "running(db on w1) == 0 and pending(db) == 1"}
