scenario: 1
name: deaf-follower
about: >-
  A follower that can send but not receive causes a needless election. It gets no heartbeats and keeps
  starting elections, each in a higher term. The other managers still have a leader and ignore it. When
  the link recovers, its higher term forces the healthy leader to step down.
cluster: {managers: 3, workers: 1}
steps:
  - {at: 60s, id: deaf, isolate: m3, one-way: in}
  - {at: 2m, on: m1, docker: service create --name web nginx}
  - {at: 3m, id: heal, heal: all}
  - {at: 5m, on: m3, docker: service ls, shows: web}
expect:
  always:
    - {that: "leader == m1", from: deaf, to: 179s}
  at:
    - {time: 179s, that: "term > 4"}
  eventually:
    - {after: heal, within: 30s, that: "leader != m1"}
  settles:
    - {after: heal, within: 90s, that: "leader exists and leaders == 1"}
    - {after: 2m, within: 30s, that: "running(web) == 1"}
