scenario: 1
name: worker-lost
about: >-
  A worker loses power and its tasks are rescheduled. After three missed heartbeats, about 15 seconds, the
  leader marks it down and creates replacements on other nodes. They start after the restart delay of 5
  seconds.
cluster: {managers: 3, workers: 3}
steps:
  - {at: 20s, on: m1, docker: node update --availability drain m1}
  - {at: 20s, on: m1, docker: node update --availability drain m2}
  - {at: 20s, on: m1, docker: node update --availability drain m3}
  - {at: 30s, on: m1, docker: service create --name web --replicas 6 nginx}
  - {at: 60s, id: loss, crash: w1}
  - {at: 80s, on: m1, docker: node ls, shows: [Down]}
  - {at: 100s, on: m1, docker: service ps web, shows: [w2, w3, Shutdown]}
  - {at: 100s, explain: web, shows: "node w1 is down: heartbeat failure"}
expect:
  at:
    - {time: 59s, that: "running(on w1) == 2 and running(web) == 6"}
  eventually:
    - {after: loss, within: 20s, that: "node(w1) == down"}
    - {after: loss, within: 40s, that: "running(on w2) == 3 and running(on w3) == 3"}
