scenario: 1
name: homework
about: The shop has only half of its replicas. Bring back all four, without closing it.
cluster: {managers: 1, workers: 2}
steps:
  - {at: 10s, on: m1, docker: node update --availability drain w2}
  - {at: 15s, on: m1, docker: service create -d --name shop --replicas 4 --replicas-max-per-node 2 --constraint node.role==worker -p 8080:80 nginx}
exercise:
  title: Half a shop
  start: 40s
  goals:
    - {text: The shop has four replicas, if: running(shop) == 4}
    - {text: w2 accepts tasks, docker: "node inspect -f '{{.Spec.Availability}}' w2", shows: active}
    - {text: The swarm is healthy, ends: healthy}
    - {text: "Nothing is lost, recreated or changed", keeps: all}
    - {text: The shop never closes, always: answers(8080) > 0}
  hints:
    - "`docker service ps shop` says why a task waits."
    - Compare the workers in `docker node ls`.
  cause: w2 was drained, and nobody made it active again.
  solution:
    - {on: m1, shell: docker node update --availability active w2}
