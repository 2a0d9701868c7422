scenario: 1
name: pending-for-memory
about: >-
  A task stays pending because no node has enough memory. Its status says "no suitable node". The
  scheduler counts reserved memory, not used memory. As soon as a large enough node joins, the task starts
  there automatically.
cluster:
  managers: 1
  workers: {count: 2, memory: 2g}
  spare: {count: 1, memory: 2g}
steps:
  - {at: 20s, on: m1, docker: swarm join-token -q worker, as: TOKEN}
  - {at: 30s, on: m1, docker: service create --detach --name db --replicas 3 --reserve-memory 1500m --constraint node.role==worker postgres}
  - {at: 60s, on: m1, docker: service ps --no-trunc db, shows: [Pending,
     "no suitable node (insufficient resources on 2 nodes; scheduling constraints not satisfied on 1 node)"]}
  - {at: 60s, on: m1, docker: service ls, shows: "2/3"}
  - {at: 61s, explain: db, shows: "stays pending: no suitable node (insufficient resources on 2 nodes"}
  - {at: 2m, id: join, on: n1, docker: "swarm join --token $TOKEN m1:2377", shows: This node joined a swarm as a worker.}
expect:
  at:
    - {time: 119s, that: "running(db) == 2 and pending(db) == 1"}
  eventually:
    - {after: join, within: 10s, that: "running(db on n1) == 1 and pending(db) == 0"}
