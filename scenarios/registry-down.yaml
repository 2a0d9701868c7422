scenario: 1
name: registry-down
about: >-
  The registry is unreachable for 90 seconds. Nodes that have the image still start containers. On the
  other nodes, tasks are rejected and retried every 5 seconds until the registry is back.
cluster: {managers: 1, workers: 4}
images:
  app: {pull: 3s}
  app:2: {pull: 3s, pull-fails: {until: 3m}}
steps:
  - {at: 20s, on: m1, docker: service create --detach --name web --replicas 4 --constraint node.role==worker app}
  - {at: 90s, on: m1, docker: service update --detach --image app:2 --update-parallelism 4 web}
  - {at: 2m, on: m1, docker: service ps --no-trunc web, shows: [Rejected, "No such image: app:2"]}
  - {at: 2m, on: m1, docker: service create --detach --name more --replicas 4 --constraint node.role==worker app}
expect:
  at:
    - {time: 30s, that: "running(web) == 4"}
    - {time: 110s, that: "running(web) == 0"}
    - {time: 123s, that: "running(more) == 4"}
  eventually:
    - {after: 3m, within: 30s, that: "running(web) == 4"}
