scenario: 1
name: force-new-cluster
about: >-
  A swarm recovers from the permanent loss of two of three managers. With --force-new-cluster the survivor
  becomes the only manager. Services, tasks and nodes are kept, the workers reconnect, and the swarm
  accepts commands again. New managers can then be added.
cluster: {managers: 3, workers: 3, spare: 1}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 4 nginx}
  - {at: 60s, id: loss, crash: [m2, m3]}
  - {at: 110s, on: m1, docker: service ls, refused: "The swarm does not have a leader"}
  - {at: 2m, id: force, on: m1, docker: swarm init --force-new-cluster}
  - {at: 150s, on: m1, docker: service ls, shows: [web]}
  - {at: 4m, on: m1, docker: service create --name late --replicas 2 nginx}
  - {at: 290s, on: m1, docker: swarm join-token -q manager, as: TOKEN}
  - {at: 5m, on: n1, docker: "swarm join --token $TOKEN m1:2377"}
expect:
  eventually:
    - {after: force, within: 30s, that: "leader == m1"}
    - {after: force, within: 90s, that: "node(w1) == ready and node(m2) == down"}
    - {after: 4m, within: 60s, that: "running(late) == 2"}
    - {after: 5m, within: 30s, that: "role(n1) == manager"}
