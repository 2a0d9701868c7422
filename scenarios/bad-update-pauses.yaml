scenario: 1
name: bad-update-pauses
about: >-
  A rolling update to a missing image pauses. The first new task cannot start, and five of six tasks keep
  running the old image. A second update with a valid image repairs the service.
cluster: {managers: 1, workers: 3}
images:
  nginx:typo: {missing: true}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 6 nginx}
  - {at: 60s, id: bad, on: m1, docker: service update --image nginx:typo web, exit: 1,
     shows: "service update paused: update paused due to failure or early termination of task"}
  - {at: 100s, on: m1, docker: service ps --no-trunc web, shows: ["No such image: nginx:typo", Rejected]}
  - {at: 100s, on: m1, docker: "service inspect --format '{{.UpdateStatus.State}}' web", shows: paused}
  - {at: 110s, explain: web, shows: "that is web."}
  - {at: 2m, id: good, on: m1, docker: service update --detach --image nginx:new web}
  - {at: 5m, on: m1, docker: "service inspect --format '{{.UpdateStatus.State}}' web", shows: completed}
expect:
  always:
    - {that: "running(web) >= 5", from: bad, to: good}
  at:
    - {time: 119s, that: "running(web) == 5"}
  eventually:
    - {after: good, within: 150s, that: "running(web) == 6"}
