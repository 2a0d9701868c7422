scenario: 1
name: engine-restarts-in-time
about: >-
  A worker's Engine is killed and restarts before the node is marked down. It is back after five seconds,
  within the timeout of three heartbeats. Its containers do not survive the restart: the tasks fail with
  exit code 137 and are replaced after the restart delay, on the node with the fewest tasks.
cluster: {managers: 1, workers: 3}
steps:
  - {at: 20s, on: m1, docker: node update --availability drain m1}
  - {at: 30s, on: m1, docker: service create --name web --replicas 6 nginx}
  - {at: 60s, id: kill, kill: w1, for: 5s}
  - {at: 75s, on: m1, docker: service ps --no-trunc web, shows: ["task: non-zero exit (137)"]}
expect:
  always:
    - {that: "node(w1) != down", from: kill}
  at:
    - {time: 64s, that: "running(web) == 6"}
    - {time: 69s, that: "running(web) == 4"}
  eventually:
    - {after: 70s, within: 20s, that: "running(web) == 6"}
