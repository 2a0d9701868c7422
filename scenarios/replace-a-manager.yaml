scenario: 1
name: replace-a-manager
about: >-
  A permanently failed manager is replaced. The right order is to demote it, remove it, and only then join
  a new one. The swarm then has three managers with a quorum of two again, and survives the next failure.
cluster: {managers: 3, workers: 1, spare: 1}
steps:
  - {at: 30s, on: m1, docker: service create --name web nginx}
  - {at: 60s, id: loss, crash: m3}
  - {at: 90s, on: m1, docker: node ls, shows: [Down, Unreachable]}
  - {at: 95s, on: m1, docker: node rm m3,
     refused: "is a cluster manager and is a member of the raft cluster. It must be demoted to worker before removal"}
  - {at: 100s, on: m1, docker: node demote m3, shows: "Manager m3 demoted in the swarm."}
  - {at: 110s, on: m1, docker: node rm m3}
  - {at: 120s, on: m1, docker: swarm join-token -q manager, as: TOKEN}
  - {at: 130s, on: n1, docker: "swarm join --token $TOKEN m1:2377", shows: This node joined a swarm as a manager.}
  - {at: 150s, on: n1, docker: node ls, shows: [Leader, Reachable], lacks: [m3, Unreachable]}
  - {at: 3m, id: again, crash: m1}
  - {at: 4m, on: n1, docker: service create --detach --name late nginx}
expect:
  at:
    - {time: 115s, that: "managers == 2"}
    - {time: 170s, that: "managers == 3 and leader == m1"}
  eventually:
    - {after: again, within: 50s, that: "leader == m2 or leader == n1"}
    - {after: 4m, within: 30s, that: "running(late) == 1"}
