scenario: 1
name: half-is-not-a-majority
about: >-
  The quorum formula (N+1)/2 causes split brain with four managers. With integer division, this formula
  from course notes makes 2 of 4 a quorum. After an even partition both sides elect a leader and commit,
  so one history must be lost when it heals. The run names the violated rule. With a true majority, N/2+1,
  both sides would have stopped.
cluster: {managers: 4, workers: 2, quorum-rule: half}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 2 nginx}
  - {at: 60s, id: cut, partition: [[m1, m2], [m3, m4]]}
  - {at: 65s, on: m1, docker: service create --detach --name here nginx}
ends: 2m
expect:
  always: [state-machine-safety]
verdict: {breaks: state-machine-safety}
