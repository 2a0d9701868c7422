scenario: 1
name: raft-over-datagrams
about: >-
  Raft tolerates lost, duplicated and reordered messages. They travel as datagrams, as over UDP. For 30
  seconds, 30% are lost and some arrive twice or late. Raft is designed for this and retransmits as
  needed.
cluster: {managers: 3, workers: 2}
network: {model: datagram, loss: 0.01, duplicate: 0.01, reorder: true}
steps:
  - {at: 20s, id: storm, lose: managers, chance: 0.3, for: 30s}
  - {at: 20s, id: echo, duplicate: managers, chance: 0.3, for: 30s}
  - {at: 20s, id: mess, reorder: managers, chance: 0.3, for: 30s}
  - {at: 70s, on: a-live-manager, docker: service create -d --name web --replicas 4 nginx}
  - {at: 90s, on: a-live-manager, docker: service ls, shows: 4/4}
expect:
  settles:
    - {after: 50s, within: 40s, that: "leaders == 1 and writable"}
