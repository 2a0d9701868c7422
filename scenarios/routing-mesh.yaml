scenario: 1
name: routing-mesh
about: >-
  The routing mesh serves a published port on every node, including managers. It sends requests
  round-robin to the tasks, wherever they run. A machine without power does not respond, and other nodes
  keep routing to its tasks for five seconds. Inside containers, names resolve to the service's virtual IP
  or to its tasks.
cluster: {managers: 3, workers: 3}
steps:
  - {at: 20s, on: m1, docker: network create -d overlay front}
  - {at: 21s, on: m1, docker: "service create --detach --name web --replicas 3 -p 8080:80 --network front --constraint node.role==worker nginx"}
  - {at: 21s, on: m1, docker: "service create --detach --name api --network front --constraint node.hostname==m2 nginx"}
  - {at: 21s, on: m1, docker: "service create --detach --name log --publish mode=host,published=9090,target=90 --constraint node.hostname==w2 nginx"}
  - {at: 50s, on: w1, docker: network ls, shows: [front, ingress, docker_gwbridge]}
  - {at: 50s, on: m3, request: 8080, times: 6, shows: [answered by web.1, answered by web.2, answered by web.3], lacks: refused}
  - {at: 50s, on: w1, request: 9090, shows: connection refused}
  - {at: 50s, on: w2, request: 9090}
  - {at: 50s, on: m2, resolve: web, from: api, shows: 10.0.1.}
  - {at: 50s, on: m2, resolve: tasks.web, from: api, shows: 10.0.1.}
  - {at: 50s, on: m2, resolve: nobody, from: api, shows: no such name}
  - {at: 60s, id: loss, crash: w3}
  - {at: 61s, on: m1, request: 8080, times: 3, shows: [which has no power, answered by]}
  - {at: 66s, on: m1, request: 8080, times: 6, lacks: no answer}
  - {at: 66s, on: w3, request: 8080, shows: no answer}
  - {at: 90s, on: m1, docker: service rm web}
expect:
  at:
    - {time: 55s, that: "answers(8080) == 6 and answers(9090) == 1"}
    - {time: 61s, that: "answers(8080) == 0"}
    - {time: 66s, that: "answers(8080) == 5"}
    - {time: 110s, that: "answers(8080) == 0"}
