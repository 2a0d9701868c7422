scenario: 1
name: five-lose-two-then-a-third
about: >-
  Five managers tolerate two failures, but not three. With three left, the swarm still has a majority and
  keeps working. The third failure loses quorum. When the failed managers return, the swarm resumes where
  it stopped.
cluster: {managers: 5, workers: 3}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 3 --constraint node.role==worker nginx}
  - {at: 60s, id: two, crash: [leader, one-follower]}
  - {at: 2m, on: a-live-manager, docker: service scale -d web=5}
  - {at: 3m, id: third, crash: one-follower}
  - {at: 230s, on: a-live-manager, docker: service scale -d web=1,
     refused: "The swarm does not have a leader"}
  - {at: 4m, id: back, restart: managers}
  - {at: 6m, on: a-live-manager, docker: service scale -d web=6}
expect:
  at:
    - {time: 175s, that: "running(web) == 5 and leader exists"}
    - {time: 235s, that: "running(web) == 5 and leader == none"}
  eventually:
    - {after: back, within: 90s, that: "leader exists"}
    - {after: 6m, within: 60s, that: "running(web) == 6"}
