scenario: 1
name: homework
about: The shop has only half of its replicas. Bring back all four, without closing it.
cluster: {managers: 1, workers: 2}
steps:
  - {at: 10s, on: m1, docker: node update --availability drain w2}
  - {at: 15s, on: m1, docker: service create -d --name shop --replicas 4 --replicas-max-per-node 2 --constraint node.role==worker nginx}
exercise:
  title: Half a shop
  start: 40s
  goals:
    - {text: The shop has four replicas, if: running(shop) == 4}
    - {text: Both workers serve it, if: running(shop on w1) > 0 and running(shop on w2) > 0}
    - {text: The shop never closes, always: running(shop) > 0}
  hints:
    - "`docker service ps shop` says why a task waits."
    - Compare the workers in `docker node ls`.
  cause: w2 was drained, and nobody made it active again.
  solution:
    - {on: m1, shell: docker node update --availability active w2}
