scenario: 1
name: ring-of-five
about: >-
  Five managers are connected in a ring, so each reaches a different majority. The swarm is not split in
  two, yet no manager reaches every other one. Raft's guarantees hold, and there is one leader after the
  network heals.
cluster: {managers: 5, workers: 2}
steps:
  - {at: 20s, on: m1, docker: service create -d --name web --replicas 4 nginx}
  - {at: 30s, id: ring, ring: managers, for: 60s}
  - {at: 2m30s, on: a-live-manager, docker: service ls, shows: 4/4}
expect:
  always:
    - one-leader-per-term
    - log-matching
    - leader-completeness
    - state-machine-safety
    - {that: "reachable(managers) == 3", from: ring, to: 89s}
  settles:
    - {after: 90s, within: 50s, that: "leaders == 1 and writable"}
