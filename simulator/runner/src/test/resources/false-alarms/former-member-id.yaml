scenario: 1
name: former-member-id
about: A manager that was long away asks a joining one for a vote under its former id.
cluster: {managers: 4}
steps:
  - {at: 20s, crash: m3}
  - {at: 30s, on: m1, docker: node demote m4}
  - {at: 59s, pause: m4, for: 3s}
  - {at: 60s, on: m1, docker: node promote m4}
  - {at: 61s, stall: m2, for: 6s}
  - {at: 61s, partition: [[m1, m2], [m3]]}
  - {at: 63s, restart: m3}
  - {at: 65s, time-out: m3}
  - {at: 66s, crash: m3}
  - {at: 3m, on: m4, docker: service create --detach --name web nginx}
