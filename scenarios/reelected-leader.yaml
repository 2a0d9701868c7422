scenario: 1
name: reelected-leader
about: >-
  One of three managers is down, and the leader is frozen for 40 seconds. When it wakes, it writes to its log that
  silent nodes are down. It has no quorum for that, but its log is now the longest, so it wins the next election
  and commits the entry. Healthy nodes lose their tasks. Docker does the same.
cluster: {managers: 3, workers: 2}
steps:
  - {at: 10s, on: m1, docker: service create --name web --replicas 4 --constraint node.hostname!=m3 nginx}
  - {at: 30s, crash: m3}
  - {at: 59s, on: m1, docker: service ps web, lacks: Shutdown}
  - {at: 60s, pause: m1, for: 40s}
  # Otherwise m1 sometimes learns of the new term before it writes.
  - {at: 60s, partition: [[m1], [m2]], for: 42s}
  - {at: 7m, on: m1, docker: service ps web, shows: Shutdown}
expect:
  always:
    - {from: 30s, that: up(workers) == 2}
  at:
    - {time: 99s, that: node(w1) == ready and node(w2) == ready and running(web) == 4}
  eventually:
    - {after: 100s, within: 5m,
       that: leader == m1 and (node(m1) == down or node(m2) == down or node(w1) == down or node(w2) == down)}
