lesson: 1
name: database-restarts
title: Why does the database keep restarting?
about: It has not changed for months. Find the cause.
cluster: {managers: 1, workers: {count: 2, memory: 2g}}
images:
  postgres: {memory: {starts: 1200m}}
  nginx: {memory: {starts: 30m}}
  report: {memory: {starts: 100m, grows: 20m, every: 1s}, exits: {after: 41s}}
layers: []
setup:
  - {on: m1, docker: node update --availability drain m1}
  - {on: m1, docker: service create --quiet --name web --replicas 3 --constraint node.hostname==w2 nginx}
  - {on: m1, docker: service create --quiet --name db --constraint node.hostname==w1 postgres}
  - {on: m1, docker: service create --quiet --name report report}
  - wait: 100s
steps:
  - title: The complaint
    say:
      - say: About once a minute, the shop loses its database for a few seconds.
        point: db
      - say: Look around with commands such as `docker service ps --no-trunc db` and `docker service logs db`.
        point: db
    ask: How do the containers of db end?
    options:
      - text: Their health check fails
        why: The error would then say "unhealthy container". This service has no health check.
      - {text: They are killed from outside, shows: non-zero exit (137)}
      - text: postgres exits with an error
        why: Its log has no error, and 137 is not an exit code of its own.
    then:
      - {on: m1, docker: 'service ps --no-trunc --format "{{.Node}} {{.CurrentState}} {{.Error}}" db'}
    why:
      - say: 137 is 128 + 9, and signal 9 is SIGKILL. A killed process cannot write a last log line.
        point: db
  - title: Who kills it?
    say:
      - say: The managers know only the exit code. The node knows more, so run the next commands on w1.
        point: w1
      - say: Try `docker events --since 5m --until 0s`, or `docker inspect` on a container that has exited.
        point: w1
    ask: Who sends the signal?
    options:
      - {text: The kernel, shows: oom db.1}
      - text: Swarm, for an update
        why: The task would be Shutdown, not Failed. The service has never been updated.
      - text: Somebody with `docker kill`
        why: That would leave the event `kill`, and there is none.
    then:
      - {on: w1, docker: 'events --since 5m --until 0s -f event=oom -f event=kill --format "{{.Action}} {{.Actor.Attributes.name}}"'}
    why:
      - say: "`oom` means out of memory. But db has no memory limit that it could exceed."
        point: db
  - title: Name the cause
    say:
      - say: Run `docker stats --no-stream` on w1 a few times, and compare.
        point: w1
    ask: Why does memory run out?
    options:
      - text: db leaks memory
        why: {say: "db uses 1.172 GiB, both times.", point: db}
      - text: web uses too much
        why: {say: web runs on the other node., point: web}
      - {text: report grows until the node is full, if: running(report on w1) == 1, shows: [1.172GiB, report.1]}
    then:
      - until: running(report) == 0
      - until: running(report) == 1 and running(db) == 1
      - {on: w1, docker: 'stats --no-stream --format "{{.Name}} {{.MemUsage}}"'}
      - wait: 25s
      - {on: w1, docker: 'stats --no-stream --format "{{.Name}} {{.MemUsage}}"'}
    why:
      - say: Each run of report grows to 900 MiB. Together with db, that is more than the 2 GiB of w1.
        point: report
      - say: The kernel then kills the largest container, not the one that grows.
        point: db
      - say: w2 has room, but the scheduler does not measure memory. It only counts reservations.
        point: w2
  - title: The cure
    task: Reserve 1200m for db and 1g for report, with `docker service update --reserve-memory`.
    do:
      - {on: m1, docker: service update --detach --reserve-memory 1200m db}
      - wait: 10s
      - {on: m1, docker: service update --detach --reserve-memory 1g report}
    goal: running(db) == 1 and running(report) == 1 and running(db on w1) != running(report on w1)
    then:
      - wait: 90s
      - until: running(report) == 1
      - wait: 2s
      - {on: m1, docker: 'service ps -f desired-state=running --format "{{.Name}} {{.Node}} {{.CurrentState}}" db report'}
    why:
      - say: The two reservations do not fit on one node, so the services now run apart.
        point: [db, report]
        holds: running(db) == 1
      - say: Add `--limit-memory` too. A service that outgrows its limit is killed itself, and its neighbours are safe.
        point: report
remember:
  - Exit code 137 means killed. The node's events say whether it was for memory.
  - The kernel kills the largest container, which need not be the guilty one.
  - The scheduler knows only what you reserve.
next: [demo one-task-missing, run node-out-of-memory]
