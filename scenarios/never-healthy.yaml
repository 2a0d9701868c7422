scenario: 1
name: never-healthy
about: >-
  Tasks that fail their health check are killed and replaced. A task stays in the state "starting" until
  its check passes. If it never does, it is replaced endlessly with "dockerexec: unhealthy container". A
  slow starter needs a start period to avoid this. A running task that becomes unhealthy is also replaced
  automatically.
cluster: {managers: 1, workers: 3}
services:
  never: {health: {fails: 1}}
  slow: {health: {healthy-after: 25s}}
  patient: {health: {healthy-after: 25s}}
steps:
  - {at: 20s, on: m1, docker: service create --detach --name never --health-cmd check --health-interval 5s --health-retries 3 --stop-grace-period 1s nginx}
  - {at: 20s, on: m1, docker: service create --detach --name slow --health-cmd check --health-interval 5s --health-retries 3 --stop-grace-period 1s nginx}
  - {at: 20s, on: m1, docker: service create --detach --name patient --health-cmd check --health-interval 5s --health-retries 3 --health-start-period 40s nginx}
  - {at: 20s, on: m1, docker: "service create --detach --name well --health-cmd 'exit 0' --health-interval 5s --health-retries 2 --stop-grace-period 1s nginx"}
  - {at: 30s, on: m1, docker: service ps patient, shows: Starting, lacks: Running 1}
  - {at: 30s, on: m1, docker: service ls, shows: "1/1"}
  - {at: 60s, on: m1, docker: service ps --no-trunc never, shows: "task: non-zero exit (137): dockerexec: unhealthy container"}
  - {at: 60s, on: m1, docker: service ps --no-trunc slow, shows: "task: non-zero exit (137): dockerexec: unhealthy container"}
  - {at: 60s, on: m1, docker: service ps --no-trunc patient, lacks: unhealthy}
  - {at: 70s, id: ill, unhealthy: well.1}
  - {at: 2m, on: m1, docker: service ps --no-trunc well, shows: "unhealthy container"}
expect:
  at:
    - {time: 69s, that: "running(well) == 1"}
    - {time: 80s, that: "running(well) == 0"}
    - {time: 119s, that: "running(well) == 1"}
