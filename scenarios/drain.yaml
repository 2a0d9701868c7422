scenario: 1
name: drain
about: >-
  A node is drained for maintenance. Its tasks are shut down and replaced on other nodes immediately,
  without the restart delay. When it is active again it can receive new tasks, but the old ones do not
  move back.
cluster: {managers: 1, workers: 3}
steps:
  - {at: 20s, on: m1, docker: node update --availability drain m1}
  - {at: 30s, on: m1, docker: service create --name web --replicas 6 nginx}
  - {at: 60s, id: drain, on: m1, docker: node update --availability drain w1}
  - {at: 90s, on: m1, docker: node ls, shows: [Drain]}
  - {at: 2m, on: m1, docker: node update --availability active w1}
  - {at: 3m, on: m1, docker: service scale -d web=8}
expect:
  at:
    - {time: 59s, that: "running(on w1) == 2"}
    - {time: 170s, that: "running(on w1) == 0 and running(on w2) == 3 and running(on w3) == 3"}
  eventually:
    - {after: drain, within: 15s, that: "running(on w1) == 0 and running(web) == 6"}
    - {after: 3m, within: 30s, that: "running(on w1) == 2 and running(web) == 8"}
