scenario: 1
name: leader-steps-aside
about: >-
  The leader is demoted before maintenance. It transfers leadership first, which avoids the ten-second
  election timeout, and then becomes a worker. The Raft group shrinks to two managers. A crash would have
  meant waiting for the timeout and left an unreachable member in the group.
cluster: {managers: 3, workers: 1}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 2 --constraint node.role==worker nginx}
  - {at: 60s, id: demote, on: m2, docker: node demote m1, shows: "Manager m1 demoted in the swarm."}
  - {at: 70s, on: m2, docker: node ls, shows: [Leader, Reachable], lacks: [Unreachable, Down]}
  - {at: 70s, on: m1, docker: node ls, refused: "This node is not a swarm manager. Worker nodes can't be used to view or modify cluster state."}
  - {at: 80s, id: promote, on: m2, docker: node promote m1, shows: "Node m1 promoted to a manager in the swarm."}
expect:
  eventually:
    - {after: demote, within: 2s, that: "leader == m2 or leader == m3"}
    - {after: demote, within: 10s, that: "role(m1) == worker and managers == 2"}
    - {after: promote, within: 15s, that: "role(m1) == manager and managers == 3 and reachable(managers) == 3"}
