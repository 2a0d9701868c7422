scenario: 1
name: holds
about: A service gets its tasks, and a worker's Engine restarts.
cluster: {managers: 1, workers: 1}
steps:
  - {at: 3s, on: m1, docker: service create --detach=true --name web --replicas 2 nginx}
  - {at: 6s, restart: workers}
ends: 9s
expect:
  at: [{time: 5s, that: "running(web) == 2"}]
