# One run with all random choices and targets fixed. Repeat it with swarmsim replay.
# hash:     e5d49e66fa165123
# events:   59
# until:    4s
# swarmsim: 0.1.0
# commit:   6a13389
# java:     25.0.3 (Eclipse Adoptium)
# checksum: be973324
scenario: 1
name: holds
about: A service gets its tasks, and a worker's Engine restarts.
ends: 9s
cluster: {managers: 1, workers: 1}
steps:
  - {at: 3s, on: m1, docker: service create --detach=true --name web --replicas 2 nginx}
  - {at: 6s, restart: workers}
expect:
  at:
    - {time: 5s, that: "running(web) == 2"}
