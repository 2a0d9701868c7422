lesson: 1
name: services-and-stacks
title: Which service can reach which?
about: Deploy three services and two networks from one file.
cluster: {managers: 1, workers: 2}
files:
  shop.yml: |
    services:
      web:
        image: nginx
        ports: ["8080:80"]
        networks: [front]
        deploy:
          replicas: 2
          placement:
            constraints: [node.role==worker]
      api:
        image: httpd
        networks: [front, back]
        deploy: {mode: global}
      db:
        image: redis
        networks: [back]
    networks: {front: {}, back: {}}
layers: []
setup:
  - wait: 5s
steps:
  - title: A stack
    say:
      - say: A stack is a set of services and networks from one file. This swarm has three machines for it.
        point: [m1, w1, w2]
    file: shop.yml
    ask: How many containers will this file start?
    options:
      - text: "3"
        why: That is the number of services. Each can have several containers.
      - text: "4"
        why: {say: "api is global, which means one task on every machine.", point: shop_api}
      - {text: "6", if: running(shop_web) + running(shop_api) + running(shop_db) == 6}
      - text: "9"
        why: {say: Only a global service runs on every machine. db has the default of one replica., point: shop_db}
    task: Deploy the file as the stack `shop`.
    do: {on: m1, docker: stack deploy --detach -c shop.yml shop}
    goal: replicas(shop_web) == 2
    then:
      - wait: 15s
      - {on: m1, docker: stack services shop}
    stops:
      - when: running(shop_api) == 3
        say: The global service api has one task on each machine.
        point: shop_api
    why:
      - say: web has 2 and db has 1. Every name begins with that of the stack.
        point: [shop_web, shop_db]
  - title: A published port
    say:
      - say: web publishes port 8080. Its containers run on w1 and w2, and m1 has none.
        point: m1
        holds: running(shop_web on m1) == 0
    ask: What happens to requests to port 8080 of m1?
    options:
      - text: They are rejected, because m1 runs no web
        why: A published port is open on every machine of the swarm, with or without a container.
      - text: All go to the nearest container
        why: The routing mesh knows no distances. It takes the containers in turn.
      - {text: They go to both containers in turn, shows: [shop_web.1, shop_web.2]}
    then: [{on: m1, request: 8080, times: 4}, {wait: 4s}]
    stops:
      - event: reply
        say: m1 forwards the requests to w1 and w2, in turn.
        point: m1
        layers: [visitors]
    why:
      - say: This is the routing mesh. Visitors can enter at any machine.
        point: visitors
        holds: answers(8080) == 3
  - title: Overlay networks
    layers: [networks]
    say:
      - say: An overlay network spans all machines. web and api are attached to front.
        point: network shop_front
      - say: db and api are attached to back.
        point: network shop_back
    ask: Which containers can resolve the name `db`?
    options:
      - text: All of the stack
        why: A stack only groups names. Whether services see each other depends on their networks.
      - {text: "Those of api, but not those of web", shows: ["10.0.", no such name]}
      - text: Only those on the same machine as db
        why: api resolved it on both workers. Machines make no difference in an overlay network.
    then:
      - {on: w1, resolve: db, from: shop_api}
      - {on: w2, resolve: db, from: shop_api}
      - wait: 1s
      - {on: w1, resolve: db, from: shop_web, shows: no such name}
    stops:
      - event: [reply, reply]
        say: api shares the network back with db, and gets its address on every machine.
        point: network shop_back
    why:
      - say: web is only in front, and there the name `db` does not exist.
        point: network shop_front
      - say: The address is the service's virtual IP. It stays the same when tasks are replaced.
        point: shop_db
  - title: A change by hand
    layers: [operator]
    ask: You scale web to 5 by hand. Later the same file is deployed again. How many replicas has web then?
    options:
      - {text: "2", if: running(shop_web) == 2}
      - text: "5"
        why: Swarm does not remember which changes were made by hand.
      - text: "7"
        why: The file says how many there should be, not how many to add.
    task: Scale `shop_web` to 5.
    do: {on: m1, docker: service scale shop_web=5}
    goal: running(shop_web) == 5
    then:
      - wait: 1s
      - {on: m1, docker: stack deploy --detach -c shop.yml shop}
      - wait: 20s
      - {on: m1, docker: stack services shop}
    stops:
      - when: running(shop_web) == 5
        say: web has 5 containers. Now the unchanged file is deployed again.
        point: shop_web
    why:
      - say: A deployment sets each service to what the file says. Put lasting changes in the file.
        point: shop_web
remember:
  - A stack has services, a service has tasks, and a task is one container.
  - A published port works on every node.
  - Services find each other by name, if they share a network.
next: [demo bad-update]
