scenario: 1
name: test
cluster: {managers: 3, workers: 2}
steps:
  - {at: 30, crash: m1}
  - {at: 5 sek, crash: m1}
  - {at: 5 s, crash: m1}
  - {at: 7min, crash: m1}
  - {at: 30s1m, crash: m1}
  - {at: soon, crash: m1}
  - {at: 9601h, crash: m1}
  - {at: 8m, crash: m1, for: 0s}
  - {at: 9m, delay: m1, by: 5ms..1ms}
  - {at: 9m, delay: m1, by: {mean: 5ms}}
