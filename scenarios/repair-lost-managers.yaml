scenario: 1
name: repair-lost-managers
about: >-
  The managers m2 and m3 have burnt out, and the swarm accepts no change. Repair it without
  closing the shop, and make it survive the loss of a manager again. n1 and n2 are new machines.
cluster: {managers: 3, workers: 3, spare: 2}
steps:
  - {at: 10s, on: m1, docker: "service create --quiet --name shop --replicas 6 -p 8080:80 nginx"}
  - {at: 30s, crash: [m2, m3]}
exercise:
  title: Only one manager is left
  start: 1m
  goals:
    - {text: The swarm accepts changes, if: writable}
    - {text: "It has at least three managers, and all of them run", if: managers >= 3 and up(managers) == managers}
    - {text: m2 and m3 are no longer nodes, if: node(m2) == none and node(m3) == none}
    - {text: The swarm is healthy, ends: healthy}
    - {text: "Nothing else is lost, recreated or changed", keeps: all}
    - {text: The shop never closes, always: answers(8080) > 0}
  gone: [m2, m3]
  hints:
    - One of three managers is no quorum, so m1 cannot even remove the others. Read the error of `docker node ls`.
    - On m1, `docker swarm init --force-new-cluster` makes a swarm with one manager, and keeps the services.
    - Remove the lost nodes with `docker node rm --force`. Then promote two workers with `docker node promote`.
  cause: >-
    One of three managers is no quorum, and even removing a manager needs one. Only a forced new cluster needs no
    votes. It keeps what the survivor knows, and has a single manager until you add others.
  solution:
    - {on: m1, shell: docker swarm init --force-new-cluster}
    - {on: m1, shell: docker node rm --force m2 m3}
    - {on: m1, shell: docker node promote w1 w2}
