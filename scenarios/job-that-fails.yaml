scenario: 1
name: job-that-fails
about: >-
  A failed job task is retried in its slot after the restart delay. This also applies to the restart
  condition "any". With --restart-max-attempts 2 it runs three times; with --restart-condition none, once.
  For global jobs Swarm ignores the attempt limit and retries forever.
cluster: {managers: 1, workers: 1}
services:
  limited: {exits: {after: 1s, code: 1}}
  once: {exits: {after: 1s, code: 1}}
  stubborn: {exits: {after: 1s, code: 1}}
steps:
  - {at: 30s, on: m1, docker: service create --detach --name limited --mode replicated-job --restart-max-attempts 2 --restart-delay 1s alpine}
  - {at: 30s, on: m1, docker: service create --detach --name once --mode replicated-job --restart-condition none alpine}
  - {at: 30s, on: m1, docker: service create --detach --name stubborn --mode global-job --restart-max-attempts 1 --restart-delay 1s alpine}
  - {at: 2m, on: m1, docker: service ls, shows: "0/1 (0/1 completed)"}
  - {at: 2m, on: m1, docker: service ps --no-trunc limited, shows: [Shutdown, Failed, "task: non-zero exit (1)"]}
expect:
  never:
    - {that: "running(limited) > 0", from: 60s}
    - {that: "running(once) > 0", from: 40s}
  eventually:
    - {after: 2m, within: 10s, that: "running(stubborn) > 0"}
    - {after: 4m1s, within: 9s, that: "running(stubborn) > 0"}
