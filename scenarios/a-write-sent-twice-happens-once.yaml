scenario: 1
name: a-write-sent-twice-happens-once
about: >-
  A retried write is applied only once. Clients time out after half a second and resend the change to
  another manager, while messages take up to 500 ms each way. Updates carry the version that the client
  read and names are unique, so duplicates are rejected.
cluster: {managers: 3}
network: {delay: 1ms..500ms}
workload: {from: 5s, to: 65s, clients: 4, ops: [put, cas, remove], keys: 2, rate: 4/s, timeout: 500ms, retries: 6}
steps:
  - {at: 10s, on: m1, docker: config create greeting - <<< hello}
  - {at: 30s, kill: leader, for: 10s}
  - {at: 60s, on: a-live-manager, docker: config ls, shows: greeting}
expect:
  history: {linearizable: control}
  always: [acknowledged-writes-last, applied-once, one-leader-per-term, state-machine-safety]
  at:
    - {time: 31s, that: not writable}  # so the clients must try other managers
