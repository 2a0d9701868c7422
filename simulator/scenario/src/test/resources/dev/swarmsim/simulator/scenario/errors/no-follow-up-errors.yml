scenario: 1
name: no-follow-up-errors
cluster: {managers: 3}
steps:
  - {at: 20s, id: slow, slow-disk: m1, by: lots, for: 1m}
  - {at: 21s, id: cut, isolat: m1}
  - {at: soon, id: late, isolate: m2}
  - {at: 23s, on: m1, dokcer: swarm join-token -q worker, as: TOKEN}
  - {at: 24s, on: m1, docker: "swarm join --token ${TOKEN} m1"}
  - {at: 25s, heal: cut}
  - {at: 26s, heal: late}
expect:
  always:
    - {that: writable, from: slow, to: late}
    - {that: restarts(a/b) == 0, from: cut}
    - {that: 'lease("scheduler") exists'}
