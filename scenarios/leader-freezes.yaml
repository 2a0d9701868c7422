scenario: 1
name: leader-freezes
about: >-
  The leader's process freezes, as under a debugger or on a sleeping laptop. The other managers cannot
  distinguish this from a crash and elect a new leader. When the process resumes it still acts as leader,
  until the first message with a newer term makes it a follower.
cluster: {managers: 3, workers: 2}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 2 nginx}
  - {at: 60s, id: freeze, pause: leader}
  - {at: 2m, on: m2, docker: service create --name late --replicas 2 nginx}
  - {at: 3m, id: thaw, resume: m1}
  - {at: 200s, on: m1, docker: service ls, shows: [web, late]}
  - {at: 230s, on: m1, docker: node ls, lacks: [Unreachable, Down]}
expect:
  always:
    - {that: "leader == m2 or leader == m3", from: 2m}
  eventually:
    - {after: freeze, within: 50s, that: "leader == m2 or leader == m3"}
    - {after: 2m, within: 30s, that: "running(late) == 2"}
    - {after: thaw, within: 10s, that: "leaders == 1"}
