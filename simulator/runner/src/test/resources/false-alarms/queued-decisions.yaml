scenario: 1
name: queued-decisions
about: Each write takes seconds, so what the leader has decided waits for over a minute.
cluster: {managers: 1, workers: 1}
steps:
  - {at: 5s, docker: service create --detach --name web --constraint node.labels.none==1 nginx}
  - {at: 30s, slow-disk: m1, sync: 8s}
  - {at: 31s, docker: service scale --detach web=2500, may-fail: true}
expect:
  at: [{time: 2m, that: replicas(web) == 2500}]
ends: 4m
