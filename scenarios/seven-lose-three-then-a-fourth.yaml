scenario: 1
name: seven-lose-three-then-a-fourth
about: >-
  Seven managers tolerate three failures, but not four. A majority of seven is four, so the fourth failure
  loses quorum although three managers are still connected. One returning machine restores it.
cluster: {managers: 7, workers: 2}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 4 --constraint node.role==worker nginx}
  - {at: 60s, id: three, crash: [m5, m6, m7]}
  - {at: 65s, on: m1, docker: node ls, shows: [Leader, Reachable, Unreachable]}
  - {at: 90s, on: m2, docker: node ls, shows: Down}
  - {at: 2m, on: a-live-manager, docker: service scale -d web=6}
  - {at: 3m, id: fourth, crash: leader}
  - {at: 3m30s, on: m2, docker: node ls,
     refused: "The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online."}
  - {at: 4m, id: back, restart: m7}
  - {at: 6m, on: m2, docker: service scale -d web=8}
expect:
  always:
    - {that: "leader == m1", from: three, to: 179s}
    - {that: "running(web) == 6", from: 150s, to: back}
  at:
    - {time: 179s, that: "running(web) == 6 and up(managers) == 4"}
    - {time: 239s, that: "leader == none and reachable(managers) == 3 and reachable(managers) < quorum(7)"}
  eventually:
    - {after: back, within: 90s, that: "leader exists"}
    - {after: 6m, within: 60s, that: "running(web) == 8"}
