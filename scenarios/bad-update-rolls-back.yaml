scenario: 1
name: bad-update-rolls-back
about: >-
  A failed rolling update rolls back automatically. The new image crashes after two seconds, just after
  the second task was updated. The first failure triggers the configured rollback, and four of six tasks
  are never touched. Swarm treats this as success: the command exits with code 0.
cluster: {managers: 1, workers: 3}
images:
  nginx:broken: {exits: {after: 2s, code: 1}}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 6 --update-delay 1s --update-failure-action rollback nginx:good}
  - {at: 60s, id: bad, on: m1, docker: service update --image nginx:broken web, exit: 0,
     shows: "rollback: update rolled back due to failure or early termination of task"}
  - {at: 3m, on: m1, docker: "service inspect --format '{{.UpdateStatus.State}}' web", shows: rollback_completed}
  - {at: 3m, on: m1, docker: service ls, shows: ["6/6", "nginx:good"]}
expect:
  always:
    - {that: "running(web) >= 4", from: bad}
  settles:
    - {after: bad, within: 60s, that: "running(web) == 6"}
  at:
    - {time: 3m, that: "running(web) == 6"}
