scenario: 1
name: registry-outage
about: >-
  No worker can reach the registry for 30 seconds. Tasks whose image is missing on their node are rejected
  and retried; nodes that have the image are unaffected. Once the registry is back, all tasks run.
cluster: {managers: 1, workers: 3}
steps:
  - {at: 10s, on: m1, docker: "service create -d --name old --replicas 3 --constraint node.role==worker nginx:1.26"}
  - {at: 25s, id: outage, registry: down, on: workers, for: 30s}
  - {at: 26s, on: m1, docker: "service create -d --name new --replicas 3 --constraint node.role==worker nginx:1.27"}
  - {at: 27s, on: m1, docker: service scale -d old=6}
  - {at: 45s, on: m1, docker: service ps --no-trunc new, shows: ["No such image: nginx:1.27", Rejected]}
expect:
  at:
    - {time: 50s, that: "running(old) == 6 and running(new) == 0"}
  eventually:
    - {after: 55s, within: 30s, that: "running(new) == 3"}
