scenario: 1
name: deaf-follower-asks-first
about: >-
  Pre-vote stops a follower that receives no messages from disrupting the swarm. This is deaf-follower
  with Raft's pre-vote, which Docker leaves off: a manager checks that it could win before it starts a new
  term. Managers in contact with the leader say no, so the term stays the same and no election follows
  when the link recovers.
cluster: {managers: 3, workers: 1}
settings: {pre-vote: true}
steps:
  - {at: 60s, id: deaf, isolate: m3, one-way: in}
  - {at: 2m, on: m1, docker: service create --name web nginx}
  - {at: 2m, on: m3, docker: service ls, refused: does not have a leader}
  - {at: 3m, id: heal, heal: all}
  - {at: 5m, on: m3, docker: service ls, shows: web}
expect:
  always:
    - {that: "leader == m1 and term <= 2", from: 59s}
    - {that: "reachable(managers) == 2", from: deaf, to: 179s}
  eventually:
    - {after: 2m, within: 30s, that: "running(web) == 1"}
