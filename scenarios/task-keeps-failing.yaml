scenario: 1
name: task-keeps-failing
about: >-
  A container that exits right after it starts is replaced forever. Each attempt follows the restart delay
  of 5 seconds. With --restart-max-attempts 2 Swarm gives up after three runs, and only a service update
  makes it try again.
cluster: {managers: 1, workers: 2}
services:
  crashy: {exits: {after: 300ms, code: 3}}
  hopeless: {exits: {after: 300ms, code: 3}}
steps:
  - {at: 30s, on: m1, docker: service create --detach --name crashy nginx}
  - {at: 30s, on: m1, docker: service create --detach --restart-max-attempts 2 --name hopeless nginx}
  - {at: 2m, on: m1, docker: service ps --no-trunc crashy, shows: ["Failed", "task: non-zero exit (3)"]}
  - {at: 2m, on: m1, docker: service ls, shows: "0/1"}
  - {at: 2m, on: m1, docker: "service ps --filter desired-state=running hopeless", lacks: hopeless.1}
expect:
  never:
    - {that: "running(hopeless) > 0", from: 60s}
  eventually:
    - {after: 2m, within: 7s, that: "running(crashy) == 1"}
    - {after: 127s, within: 7s, that: "running(crashy) == 0"}
    - {after: 134s, within: 7s, that: "running(crashy) == 1"}
