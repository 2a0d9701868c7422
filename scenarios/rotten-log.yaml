scenario: 1
name: rotten-log
about: >-
  A bit flips in a manager's Raft log on disk. The corruption goes unnoticed until the manager restarts.
  It then stops and reports the file and byte offset, because guessing what it had acknowledged would be
  unsafe. The node is removed from the swarm, and rejoins on a replacement machine.
cluster: {managers: 3, workers: 1}
steps:
  - {at: 20s, on: m1, docker: swarm join-token -q manager, as: TOKEN}
  - {at: 20s, on: m1, docker: service create -d --name web --replicas 2 nginx}
  - {at: 30s, id: rot, rot: m3}
  - {at: 35s, on: m1, docker: service create -d --name db --replicas 2 nginx}
  - {at: 40s, crash: m3, for: 5s}
  - {at: 65s, on: m1, docker: node ls, shows: Unreachable}
  - {at: 66s, on: m1, docker: node demote m3}
  - {at: 67s, on: m1, docker: node rm --force m3}
  - {at: 70s, replace: m3}
  - {at: 75s, on: m3, docker: "swarm join --token $TOKEN m1:2377"}
  - {at: 100s, on: m3, docker: service ls, shows: [web, db]}
expect:
  at:
    - {time: 60s, that: "up(managers) == 2 and writable"}
    - {time: 100s, that: "managers == 3 and up(managers) == 3"}
