scenario: 1
name: second
about: After the leader's crash m2 is to lead, which it does with some seeds.
cluster: {managers: 3}
network: {wire: direct}
seeds: 0..7
steps:
  - {at: 1s, crash: leader}
ends: 24s
expect:
  at: [{time: 24s, that: "leader == m2"}]
  sometimes: [election, rollback]
