scenario: 1
name: global-service-grows
about: >-
  A global service runs one task on every node. A node that joins gets its task automatically, and a
  drained node loses it.
cluster: {managers: 1, workers: 2, spare: 2}
steps:
  - {at: 30s, on: m1, docker: service create --name agent --mode global busybox}
  - {at: 50s, on: m1, docker: swarm join-token -q worker, as: TOKEN}
  - {at: 60s, on: n1, docker: "swarm join --token $TOKEN m1:2377"}
  - {at: 70s, on: n2, docker: "swarm join --token $TOKEN m1:2377"}
  - {at: 2m, on: m1, docker: node update --availability drain w1}
expect:
  at:
    - {time: 59s, that: "running(agent) == 3"}
  eventually:
    - {after: 60s, within: 50s, that: "running(agent) == 5 and running(agent on n1) == 1"}
    - {after: 2m, within: 30s, that: "running(agent) == 4 and running(agent on w1) == 0"}
