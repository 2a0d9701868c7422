scenario: 1
name: experiment
served: 2027-01-02T02:49:59Z
cluster: {managers: 3, workers: 2}
steps:
  - {at: 10s, on: m1, docker: service create -d --name web --replicas 3 nginx}
  - {at: 27s, crash: [m2, m3]}
  - {at: 1m3s, restart: all}
expect:
  never:
    - {that: "writable", from: 27s, to: 1m2s}
  at:
    - {time: 2m7s, that: "running(web) == 3"}
  eventually:
    - {after: 1m4s, within: 2m, that: "writable"}
