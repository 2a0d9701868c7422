scenario: 1
name: one-manager-becomes-three
about: >-
  Promoting two workers makes a single-manager swarm fault tolerant. A lone manager is a single point of
  failure. With three, the first one can fail and the other two elect a new leader.
cluster: {managers: 1, workers: 3}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 3 nginx}
  - {at: 40s, id: promote, on: m1, docker: node promote w1 w2, shows: ["Node w1 promoted to a manager in the swarm.", "Node w2 promoted to a manager in the swarm."]}
  - {at: 60s, on: w2, docker: node ls, shows: [Leader, Reachable]}
  - {at: 70s, id: loss, crash: m1}
  - {at: 2m, on: w1, docker: service scale -d web=4}
  - {at: 3m, on: w2, docker: node ls, shows: [Unreachable, Down]}
expect:
  always:
    - {that: "managers == 3", from: 60s}
  eventually:
    - {after: loss, within: 50s, that: "leader == w1 or leader == w2"}
    - {after: 2m, within: 60s, that: "running(web) == 4"}
