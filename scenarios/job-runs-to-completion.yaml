scenario: 1
name: job-runs-to-completion
about: >-
  A replicated job runs five tasks to completion, two at a time. Each completed task makes room for the
  next. The finished job shows 0/2 (5/5 completed) and keeps its tasks. Any update reruns it, even one
  that changes nothing else.
cluster: {managers: 1, workers: 2}
services:
  batch: {exits: {after: 7s, code: 0}}
  everywhere: {exits: {after: 1s, code: 0}}
steps:
  - {at: 30s, id: go, on: m1, docker: service create --detach --name batch --mode replicated-job --replicas 5 --max-concurrent 2 alpine}
  - {at: 30s, on: m1, docker: service create --detach --name everywhere --mode global-job alpine}
  - {at: 60s, on: m1, docker: service ls, shows: ["0/2 (5/5 completed)", "0/0 (3/3 completed)", "replicated job", "global job"]}
  - {at: 60s, on: m1, docker: service ps batch, shows: [batch.1, batch.4, Complete], lacks: [batch.5, Running]}
  - {at: 2m, id: again, on: m1, docker: service update --detach --force batch}
  - {at: 121s, on: m1, docker: service ls, shows: "(0/5 completed)"}
  - {at: 3m, on: m1, docker: service ls, shows: "0/2 (5/5 completed)"}
expect:
  always:
    - one-task-per-slot
    - task-transitions
  at:
    - {time: 44s, that: "running(batch) > 0"}
  never:
    - {that: "running(batch) > 2"}
  eventually:
    - {after: go, within: 10s, that: "running(batch) == 2"}
    - {after: again, within: 10s, that: "running(batch) == 2"}
