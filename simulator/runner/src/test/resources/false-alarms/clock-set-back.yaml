scenario: 1
name: clock-set-back
about: The leader's clock is set back while a lost node's task must be replaced.
cluster: {managers: 1, workers: 1}
steps:
  - {at: 5s, docker: service create --name web --replicas 2 nginx}
  - {at: 30s, crash: w1}
  - {when: node(w1) == down, clock: m1, jump: -2m}
  - {at: 150s, docker: service create --detach --name later nginx}
expect:
  at:
    - {time: 31s, that: running(web) == 1}
    - {time: 70s, that: running(web) == 2}
