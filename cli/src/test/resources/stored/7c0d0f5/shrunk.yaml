scenario: 1
name: slow-failover-shrunk
about: >-
  Fails at 15s: within 10s of 5s: leader exists: leader exists: leader is none.
cluster: {managers: 1}
steps:
  - {at: 5s, crash: m1}
expect:
  eventually:
    - {after: 5s, within: 10s, that: "leader exists"}
verdict: {fails: "within TIME of TIME: leader exists: leader exists: leader is none"}
