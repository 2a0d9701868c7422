scenario: 1
name: slow-failover
about: >-
  Fails on purpose. It expects a new leader within 10 s of the leader's crash, but managers
  wait 10 to 20 s before they start an election. The other steps are there for shrink to remove.
cluster: {managers: 3, workers: 2}
steps:
  - {at: 5s, on: m1, docker: service create --name web --replicas 3 nginx}
  - {at: 20s, crash: w1, for: 10s}
  - {at: 40s, on: m1, docker: service scale web=5}
  - {at: 60s, id: loss, crash: leader}
expect:
  settles:
    - {after: loss, within: 10s, that: leader exists}
