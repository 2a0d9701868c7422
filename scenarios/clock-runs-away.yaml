scenario: 1
name: clock-runs-away
about: >-
  The leader's wall clock jumps 30 seconds ahead and later back, and a follower's clock runs 10% fast.
  Timers use the monotonic clock, so only dates change: the leader stays and no node goes down.
cluster: {managers: 3, workers: 2}
clocks: {drift: 0..200ppm}
steps:
  - {at: 20s, on: m1, docker: service create -d --name web --replicas 4 nginx}
  - {at: 40s, id: ahead, clock: leader, jump: 30s}
  - {at: 40s, id: fast, clock: m2, drift: 100000ppm, for: 60s}
  - {at: 50s, on: m1, docker: "info --format '{{.SystemTime}}'", shows: "T00:01:20"}
  - {at: 80s, id: back, clock: m1, jump: -20s}
  - {at: 150s, on: a-live-manager, docker: service ls, shows: 4/4}
expect:
  always:
    - {that: "leader == m1 and node(w1) == ready and node(w2) == ready", from: 30s, to: 150s}
    - {that: "leaders == 1 and running(web) == 4", from: 30s, to: 150s}
