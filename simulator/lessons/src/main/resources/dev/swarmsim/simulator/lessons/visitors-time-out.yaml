lesson: 1
name: visitors-time-out
title: Why do some visitors wait in vain?
about: All nodes are Ready, and all tasks run. Find the cause.
cluster: {managers: 1, workers: 2}
layers: [visitors]
setup:
  - {on: m1, docker: network create -d overlay --attachable back}
  - {on: m1, docker: service create --quiet --name web -p 8080:80 --network back --replicas 3 nginx}
  - {on: m1, docker: service create --quiet --name db --network back --constraint node.hostname==w2 --endpoint-mode dnsrr redis}
  - {on: m1, docker: run -d --name probe --network back alpine sleep 30d}
  - {firewall: w2, port: 4789, id: hidden}
  - wait: 10s
steps:
  - title: The complaint
    say:
      - say: Since last night, some requests to the shop time out. Nobody has deployed anything.
        point: visitors
        holds: answers(8080) == 0
      - say: Look around with commands such as `docker node ls` and `docker service ps web`.
        point: web
    ask: What do the managers know about the problem?
    options:
      - {text: "Nothing: all looks healthy", if: "running(web) == 3 and node(w1) == ready and node(w2) == ready"}
      - text: A node is Down
        why: All three are Ready. Their heartbeats reach the manager on port 2377.
      - text: A task of web keeps failing
        why: {say: "All three tasks run, and none has been replaced.", point: web}
    then:
      - {on: m1, docker: node ls}
      - {on: m1, docker: service ls}
    why:
      - say: Ready only means that a node reaches a manager. It says nothing about traffic between containers.
        point: m1
  - title: Narrow it down
    say:
      - say: On m1, a container named probe is attached to the network of web and db. Run tools in it with `docker exec`.
        point: m1
      - say: Try `docker exec probe ping -c 1 db`, and `docker exec probe ping -c 1 w2` for the machine.
        point: db
    ask: Which of these fails?
    options:
      - text: Looking up the name db
        why: ping printed the address of db. Nodes exchange names by gossip on port 7946, so that port is open.
      - text: Reaching the machine w2
        why: {say: The machine itself replied to the ping., point: w2}
      - {text: Reaching the container of db, shows: [PING db (10.0., 100% packet loss, 1 packets received]}
    then:
      - {on: m1, docker: exec probe ping -q -c 1 -W 2 db, exit: 1}
      - {on: m1, docker: exec probe ping -q -c 1 w2}
    why:
      - say: The name resolves and the machine responds, but packets to a container on it are lost.
        point: w2
  - title: Name the cause
    say:
      - say: Swarm uses three ports. 2377 is for the managers, 7946 for names, and 4789 for packets between containers.
        point: [m1, w1, w2]
    ask: What is wrong with w2?
    options:
      - text: A firewall closes 2377
        why: That port matters only on a manager, and there it would make the workers Down.
      - text: A firewall closes 7946
        why: Then the name db would not resolve, and no request would be sent to w2.
      - {text: A firewall closes 4789, shows: port 4789 of w2}
      - text: Its MTU is too small
        why: That drops only large packets, and even a small ping was lost.
    then: {explain: nodes}
    why:
      - say: The routing mesh uses this port too. Requests that it forwards to or from w2 are lost.
        point: w2
  - title: The cure
    task: Open the port. Here, `heal` removes the firewall's rule.
    do: {heal: all}
    goal: answers(8080) == 3
    then:
      - wait: 3s
      - {on: m1, docker: exec probe ping -q -c 1 db}
    why:
      - say: All visitors are served again. No task had to be restarted.
        point: visitors
        holds: answers(8080) == 3
remember:
  - Ready tests only port 2377. Names need 7946, and containers need 4789/udp.
  - Test from inside a container. First the name, then the machine, then the other container.
next: [demo database-restarts, run overlay-port-closed]
