scenario: 1
name: stale-read-from-a-cut-off-leader
about: >-
  An isolated leader serves stale reads. It takes 10 to 20 s to detect the loss of quorum. Until then it
  responds from its local state, even if the other managers have elected a new leader and accept writes.
  Docker does not check quorum for reads; it guarantees only that no write is lost.
seed: 1
cluster: {managers: 5}
workload: {from: 10s, to: 60s, clients: 4, ops: [put, get, get], keys: 2, rate: 20/s, timeout: 2s}
steps:
  - {at: 20s, isolate: leader, for: 30s}
expect:
  always: [one-leader-per-term, acknowledged-writes-last, applied-once]
  history: {linearizable: all}
verdict: {breaks: history}
