scenario: 1
name: power-lost-before-sync
about: >-
  A follower loses power between a write and its sync, leaving a torn write. It had not acknowledged that
  write, so it restarts from its synced log and receives the rest from the leader.
cluster: {managers: 3, workers: 2}
steps:
  - {at: 20s, on: m1, docker: service create --name web --replicas 4 nginx}
  - {at: 40s, id: torn, crash-at: m3, point: before-sync, losing: torn, for: 10s}
  - {at: 42s, on: m1, docker: service scale web=6}
  - {at: 80s, on: m3, docker: service ls, shows: 6/6}
expect:
  at:
    - {time: 41s, that: up(m3)}  # it has had nothing to write yet
    - {time: 45s, that: "not up(m3) and replicas(web) == 6"}
  settles:
    - {after: 45s, within: 35s, that: "up(managers) == 3 and running(web) == 6"}
