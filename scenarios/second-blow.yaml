scenario: 1
name: second-blow
about: >-
  The leader fails, and a second manager fails just as the election starts. A condition triggers the
  second crash, so there is no need to guess the worst timing. Five managers tolerate two failures, and
  the remaining three elect a leader.
cluster: {managers: 5, workers: 2}
steps:
  - {at: 20s, on: m1, docker: service create -d --name web --replicas 4 nginx}
  - {at: 40s, id: first, crash: leader}
  - {when: candidates >= 1, id: second, crash: a-live-manager}
  - {at: 2m, id: back, restart: all}
  - {at: 3m, on: a-live-manager, docker: service ls, shows: 4/4}
expect:
  settles:
    - {after: first, within: 60s, to: 119s, that: "up(managers) == 3 and leaders == 1 and writable"}
    - {after: back, within: 50s, that: "running(web) == 4"}
