scenario: 1
name: leader-crash
about: >-
  The leader of three managers loses power. After 10 to 20 seconds without heartbeats, a follower starts
  an election and wins, because two of three are a majority. No acknowledged write is lost, and the swarm
  accepts commands again.
cluster: {managers: 3, workers: 3}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 3 nginx}
  - {at: 60s, id: crash, crash: leader}
  - {at: 100s, on: a-live-manager, docker: node ls, shows: [Leader, Reachable, Unreachable]}
  - {at: 105s, explain: elections, shows: it received no heartbeat from leader}
  - {at: 110s, on: a-live-manager, docker: service create --name late --replicas 2 nginx}
  - {at: 3m, id: back, restart: all}
  - {at: 4m, on: a-live-manager, docker: node ls, lacks: [Unreachable, Down]}
expect:
  settles:
    - {after: crash, within: 40s, that: "leader exists"}
    - {after: 110s, within: 30s, that: "running(late) == 2"}
    - {after: back, within: 60s, that: "up(managers) == 3 and running(web) == 3"}
