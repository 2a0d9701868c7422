scenario: 1
name: slow-is-not-dead
about: >-
  A slow leader keeps its leadership. Its disk is twenty times slower, and its network latency is 100 ms
  or more each way. Commands take longer, but heartbeats arrive every second and no timeout is shorter
  than ten, so there is no election, no node is marked down and no task moves.
cluster: {managers: 3, workers: 3}
disk: {sync: {min: 2ms, exp: 3ms}}
steps:
  - {at: 30s, on: m1, docker: service create --name web --replicas 6 --constraint node.role==worker nginx}
  - {at: 60s, id: disk, slow: leader, factor: 20, for: 2m}
  - {at: 60s, id: network, delay: leader, by: {min: 100ms, exp: 50ms}, for: 2m}
  - {at: 90s, on: m2, docker: service scale -d web=9}
  - {at: 2m, on: m3, docker: node ls, lacks: [Down, Unknown, Unreachable]}
expect:
  always:
    - {that: "leader == m1", from: 10s}
    - {that: "running(web) >= 6", from: disk}
  at:
    - {time: 90200ms, that: "replicas(web) == 6"}  # the change is still on its way
  settles:
    - {after: 90s, within: 20s, that: "running(web) == 9"}
