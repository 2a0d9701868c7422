scenario: 1
name: quorum-loss
about: >-
  Two of three managers fail at the same time, and the swarm loses quorum. Workers keep running their
  tasks, but nothing can be scheduled or changed, and even reads fail, until a majority is back.
cluster: {managers: 3, workers: 4}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 6 --constraint node.role==worker nginx}
  - {at: 60s, on: m1, docker: service ps web, shows: [web.1, web.6]}
  - {at: 90s, id: loss, crash: [leader, one-follower]}
  - {at: 2m, on: a-live-manager, docker: service create --name late nginx,
     refused: "The swarm does not have a leader. It's possible that too few managers are online."}
  - {at: 150s, on: worker-of web.1, docker: ps, shows: [web.1]}
  - {at: 3m, restart: all}
  - {at: 4m, on: m1, docker: service create --name late nginx}
expect:
  at:
    - {time: 150s, that: "running(web) == 6 and leader == none"}
  settles:
    - {after: 3m, within: 60s, that: "leader exists"}
  eventually:
    - {after: 4m, within: 60s, that: "running(late) == 1"}
