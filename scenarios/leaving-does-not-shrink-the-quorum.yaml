scenario: 1
name: leaving-does-not-shrink-the-quorum
about: >-
  A manager that leaves with --force still counts as a Raft member. The group still has three members, so
  both remaining managers are needed and the next failure loses quorum. The manager should have been
  demoted first.
cluster: {managers: 3, workers: 1}
steps:
  - {at: 30s, on: m3, docker: swarm leave,
     refused: You are attempting to leave the swarm on a node that is participating as a manager.}
  - {at: 60s, on: m3, docker: swarm leave --force, shows: Node left the swarm.}
  - {at: 90s, on: m1, docker: node ls, shows: [m3, Unreachable, Down]}
  - {at: 2m, id: loss, crash: m2}
  - {at: 160s, on: m1, docker: node ls, refused: "The swarm does not have a leader"}
expect:
  at:
    - {time: 119s, that: "leader exists and role(m3) == none"}
    - {time: 160s, that: "leader == none"}
