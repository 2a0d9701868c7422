scenario: 1
name: a-fault-that-misses
about: >-
  A fault that has no effect is reported. A worker's disk fills up, but workers keep no Raft log, so
  nothing breaks and the fault proves nothing. The run says so and still passes.
cluster: {managers: 1, workers: 1}
steps:
  - {at: 20s, id: full, full: w1, for: 10s}
  - {at: 40s, on: m1, docker: node ls, shows: Ready}
expect:
  at:
    - {time: 40s, that: node(w1) == ready}
