scenario: 1
name: two-managers-lose-one
about: >-
  Two managers are less reliable than one. A majority of two is two, so the failure of either loses
  quorum. The workers keep running their tasks.
cluster: {managers: 2, workers: 2}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 2 --constraint node.role==worker nginx}
  - {at: 60s, id: loss, crash: one-follower}
  - {at: 110s, on: a-live-manager, docker: service ls, refused: "The swarm does not have a leader"}
  - {at: 3m, id: back, restart: all}
expect:
  always:
    - {that: "running(web) == 2", from: loss}
  at:
    - {time: 110s, that: "leader == none"}
  eventually:
    - {after: back, within: 60s, that: "leader exists"}
