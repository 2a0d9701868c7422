# One run with all random choices and targets fixed. Repeat it with swarmsim replay.
# hash:     bad9bd2e5f484548
# events:   302
# swarmsim: 0.1.0
# commit:   6a13389
# java:     25.0.3 (Eclipse Adoptium)
# checksum: c35e1dc5
scenario: 1
name: second
about: After the leader's crash m2 is to lead, which it does with some seeds.
seed: 2
seeds: 0..7
ends: 24s
cluster: {managers: 3}
network: {wire: direct}
steps:
  - {at: 1s, crash: m1}
expect:
  at:
    - {time: 24s, that: "leader == m2"}
  sometimes:
    - election
    - rollback
