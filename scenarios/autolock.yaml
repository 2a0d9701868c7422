scenario: 1
name: autolock
about: >-
  With autolock on, a restarted manager waits for the unlock key. Until it is unlocked, its keys stay
  encrypted, it takes no part in Raft and its node runs no tasks. Meanwhile the other two managers cannot
  tolerate another failure.
cluster: {managers: 3, workers: 2}
steps:
  - {at: 30s, on: m1, docker: swarm update --autolock=true, shows: SWMKEY-1-}
  - {at: 31s, on: m2, docker: swarm unlock-key -q, as: KEY}
  - {at: 32s, on: m1, docker: service create --name web --replicas 4 --constraint node.role==worker nginx}
  - {at: 60s, id: cut, crash: m3}
  - {at: 70s, id: locked, restart: m3}
  - {at: 80s, on: m3, docker: node ls,
     refused: "Swarm is encrypted and needs to be unlocked before it can be used."}
  - {at: 81s, on: m3, docker: info, shows: "Swarm: locked"}
  - {at: 82s, on: m1, docker: node ls, shows: Unreachable}
  - {at: 90s, id: second, crash: m2}
  - {at: 2m, on: m1, docker: service ls, refused: "The swarm does not have a leader"}
  - {at: 130s, on: m3, docker: swarm unlock <<< SWMKEY-1-AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA,
     refused: "swarm could not be unlocked: invalid key provided"}
  - {at: 131s, id: unlocked, on: m3, docker: swarm unlock <<< $KEY}
  - {at: 3m, on: m3, docker: service ls, shows: web}
expect:
  always:
    # Once a leader is elected, it replaces the tasks of a worker that reconnects too late.
    - {that: "running(web) == 4", from: cut, to: unlocked}
  at:
    - {time: 130s, that: "leader == none"}
  eventually:
    - {after: unlocked, within: 45s, that: "leader exists"}
