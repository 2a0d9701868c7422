scenario: 1
name: addresses-run-out
about: >-
  An overlay network runs out of addresses. Of its eight addresses, five are usable: one for the service,
  one for each node that runs its tasks, and the rest for tasks. A task without an address stays in the
  state "new" with no message. Scaling down frees an address for the next one.
cluster: {managers: 1, workers: 2}
steps:
  - {at: 20s, on: m1, docker: network create -d overlay --subnet 10.9.0.0/29 tiny}
  - {at: 21s, on: m1, docker: "service create --detach --name web --replicas 2 --network tiny --constraint node.hostname==w1 nginx"}
  - {at: 30s, on: m1, docker: "service create --detach --name api --replicas 2 --network tiny --constraint node.hostname==w1 nginx"}
  - {at: 45s, on: m1, docker: service ps api, lacks: no suitable node}
  - {at: 45s, on: m1, docker: network inspect tiny, shows: 10.9.0.0/29}
  - {at: 47s, explain: api.2, shows: network tiny has 0 of 5 addresses free}
  - {at: 50s, on: m1, docker: service scale --detach web=1}
  - {at: 90s, on: m1, docker: network rm tiny, refused: is in use by service}
expect:
  at:
    - {time: 45s, that: "running(web) == 2 and running(api) == 0 and new(api) == 2"}
    - {time: 85s, that: "running(web) == 1 and running(api) == 1 and new(api) == 1"}
