scenario: 1
name: two-demoted-managers
about: Two demoted managers cannot leave, because the third is down.
cluster: {managers: 3}
steps:
  # Each demotion is accepted before the leader misses m3, and commits after that.
  - {at: 30s, crash: m3, for: 5s}
  - {at: 30s, stall: m2, for: 5s}
  - {at: 30s, on: m1, docker: node demote m2}
  - {at: 36.5s, crash: m3}
  - {at: 36.5s, stall: m2, for: 5s}
  - {at: 36.5s, on: m1, docker: node demote m1}
expect:
  always: [{from: 60s, to: 3m, that: term < 6}]
