scenario: 1
name: disk-full
about: >-
  A manager's disk fills up. A manager that cannot write its log stops and is restarted with backoff,
  while its Engine and containers keep running. Once there is space again, it catches up.
cluster: {managers: 3, workers: 2}
steps:
  - {at: 20s, id: full, full: m3, for: 30s}
  - {at: 25s, on: m1, docker: service create -d --name web --replicas 4 nginx}
  - {at: 40s, on: m1, docker: node ls, shows: Unreachable}
  - {at: 80s, on: m3, docker: service ls, shows: 4/4}
expect:
  at:
    - {time: 45s, that: "up(managers) == 2 and writable"}
    - {time: 80s, that: "up(managers) == 3"}
