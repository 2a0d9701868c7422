lesson: 1
name: services-and-stacks
title: Services, networks and stacks
about: Deploy three services from a file, and see which can reach which.
cluster: {managers: 1, workers: 2}
files:
  shop.yml: |
    services:
      web:
        image: nginx
        ports: ["8080:80"]
        networks: [front]
        deploy: {replicas: 2, placement: {constraints: [node.role==worker]}}
      api:
        image: httpd
        networks: [front, back]
        deploy: {mode: global}
      db:
        image: redis
        networks: [back]
    networks: {front: {}, back: {}}
setup:
  - wait: 5s
steps:
  - title: A stack
    say: >-
      A stack is a set of services and networks from one file. `shop.yml` has web with 2 replicas, api in global mode,
      and db with the defaults. The swarm has three nodes.
    ask: How many containers will run?
    options:
      - "3"
      - "4"
      - {text: "6", if: running(shop_web) + running(shop_api) + running(shop_db) == 6}
      - "9"
    task: Run `docker stack deploy -c shop.yml shop`.
    do: {on: m1, docker: stack deploy --detach -c shop.yml shop}
    goal: replicas(shop_web) == 2
    then:
      - wait: 15s
      - file: shop.yml
      - {on: m1, docker: stack services shop}
    why: A global service has one task on every node, and the default is one replica. All names get the stack's name as a prefix.
  - title: The routing mesh
    say: web publishes port 8080. Its containers run on w1 and w2.
    ask: What happens to requests to port 8080 of m1?
    options:
      - They are rejected, because m1 runs no web
      - All go to the nearest container
      - {text: They go to both containers in turn, shows: [shop_web.1, shop_web.2]}
    then: {on: m1, request: 8080, times: 4}
    why: Every node listens on a published port, and forwards connections over the ingress network.
  - title: Overlay networks
    say: web is attached to the network front, db to back, and api to both.
    ask: Which containers can resolve the name `db`?
    options:
      - All of the stack
      - {text: "Those of api, but not those of web", shows: ["10.0.", no such name]}
      - Only those on the same node as db
    then:
      - {on: w1, resolve: db, from: shop_api}
      - {on: w2, resolve: db, from: shop_api}
      - {on: w1, resolve: db, from: shop_web, shows: no such name}
    why: >-
      An overlay network spans the nodes, and names exist only inside it. The address is the service's virtual IP,
      which stays the same when tasks are replaced.
  - title: The file is the desired state
    ask: You scale web to 5 by hand, and later the same file is deployed again. How many replicas has web then?
    options:
      - {text: "2", if: running(shop_web) == 2}
      - "5"
      - "7"
    task: Scale `shop_web` to 5.
    do: {on: m1, docker: service scale shop_web=5}
    goal: running(shop_web) == 5
    then:
      - {on: m1, docker: stack deploy --detach -c shop.yml shop}
      - wait: 20s
      - {on: m1, docker: stack services shop}
    why: A deployment sets each service to what the file says. Put lasting changes in the file.
remember:
  - A stack has services, a service has tasks, and a task is one container.
  - A published port works on every node.
  - Services find each other by name, if they share a network.
next: [demo bad-update]
