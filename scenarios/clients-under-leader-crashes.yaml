scenario: 1
name: clients-under-leader-crashes
about: >-
  Three clients keep writing while the leader crashes twice and freezes once. Some writes are rejected and
  some have an unknown outcome. No acknowledged write is lost, none is applied twice, and a single order
  of operations explains every response.
cluster: {managers: 3}
workload: {from: 5s, to: 80s, clients: 3, ops: [put, get, cas, remove], keys: 3, rate: 12/s, timeout: 3s}
steps:
  - {at: 15s, crash: leader, for: 10s}
  - {at: 40s, crash: leader, for: 10s}
  - {at: 60s, pause: leader, for: 15s}
expect:
  history: {linearizable: writes}
  always: [acknowledged-writes-last, applied-once, one-leader-per-term, state-machine-safety, writable-iff-quorum]
  at:
    - {time: 15s, that: not writable}
    - {time: 40s, that: not writable}
    - {time: 60s, that: not writable}
  settles:
    - {after: 75s, within: 60s, that: "leader exists"}
