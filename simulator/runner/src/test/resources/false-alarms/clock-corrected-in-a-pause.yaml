scenario: 1
name: clock-corrected-in-a-pause
about: The leader's clock is set right while the leader is paused.
cluster: {managers: 1, workers: 2}
steps:
  - {at: 20s, clock: m1, jump: -60s, for: 30s}
  - {at: 49s, pause: m1, for: 2s}
expect:
  at: [{time: 50s, that: up(managers) == 0}]
  always: [{from: 20s, to: 2m, that: node(w1) == ready and node(w2) == ready}]
