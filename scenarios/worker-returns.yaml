scenario: 1
name: worker-returns
about: >-
  A failed worker returns, but Swarm does not rebalance. Its replicated tasks were replaced elsewhere and
  stay there. A global service does start on it again, and a forced update spreads the replicated tasks
  again.
cluster: {managers: 1, workers: 3}
steps:
  - {at: 20s, on: m1, docker: node update --availability drain m1}
  - {at: 30s, on: m1, docker: service create --name web --replicas 6 nginx}
  - {at: 50s, on: m1, docker: service create --name agent --mode global busybox}
  - {at: 90s, id: loss, crash: w1}
  - {at: 3m, id: back, restart: w1}
  - {at: 5m, on: m1, docker: service update --force --detach web}
expect:
  eventually:
    - {after: loss, within: 40s, that: "running(web on w2) == 3 and running(web on w3) == 3"}
    - {after: back, within: 60s, that: "running(agent on w1) == 1"}
    - {after: 5m, within: 2m, that: "running(web on w1) == 2"}
  at:
    - {time: 290s, that: "running(web on w1) == 0 and running(web on w2) == 3 and running(web on w3) == 3"}
