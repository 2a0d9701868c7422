lesson: 1
name: force-new-cluster
title: Two managers are gone for good. What now?
about: Recover a swarm from the one manager that is left.
cluster: {managers: 3, workers: 3}
layers: [quorum, operator, log]
setup:
  - wait: 5s
  - {on: m1, docker: service create --name web --replicas 3 --constraint node.role==worker nginx}
steps:
  - title: A change without m3
    say:
      - say: The swarm runs the service web. m3 is about to go down for a while.
        point: m3
    ask: Meanwhile we create the service `orders`. Is it committed?
    options:
      - {text: "Yes", if: running(orders) == 1}
      - text: Only provisionally, until m3 has it too
        why: There is no provisional state. What a majority has is committed.
    task: Crash m3.
    do: {crash: m3}
    goal: not up(m3)
    then:
      - {on: m1, docker: service create --quiet --name orders --constraint node.role==worker nginx}
      - show: swarm
    stops:
      - when: replicas(orders) == 1
        say: m1 and m2 have `orders` on disk, and they are a majority.
        point: log
    why:
      - say: orders runs, and its client has a confirmation.
        point: orders
  - title: Two managers are lost for good
    say:
      - say: Now m1 and m2 are lost with their disks, and m3 comes back.
        point: [m1, m2]
    ask: Can m3 demote the two, so that it is a majority alone?
    options:
      - text: Yes, dead managers can always be removed
        why: Only with a quorum. Otherwise each side of a cut could remove the other.
      - {text: "No", shows: does not have a leader}
    task: Crash m1 and m2, then restart m3.
    do: [{crash: [m1, m2]}, {restart: m3}]
    goal: up(m3) and not up(m1) and not up(m2)
    then:
      - wait: 30s
      - {on: m3, docker: node demote m1 m2, exit: 1}
    stops:
      - event: reply
        say: The command fails, because there is no leader.
        point: operator
    why:
      - say: The list of managers is part of the state. Changing it needs the quorum that is missing.
        point: quorum
  - title: The last resort
    layers: [quorum, operator]
    say:
      - say: One command needs no votes. It makes m3 the only manager of the swarm.
        point: m3
    ask: Which services exist afterwards?
    options:
      - text: None; it is a new swarm
        why: "Despite its name, the command keeps all that is in m3's copy: services, secrets, nodes and tokens."
      - {text: Only web, if: running(web) == 3 and replicas(orders) == 0 and running(orders) == 0}
      - text: web and orders, because both were committed
        why: Committed means that a majority has it. This command ignores the majority.
    task: On m3, force a new cluster.
    do: {on: m3, docker: swarm init --force-new-cluster}
    goal: managers == 1 and writable
    then:
      - until: running(orders) == 0 and running(web) == 3 and node(w1) == ready and node(w2) == ready and node(w3) == ready
      - wait: 5s
      - {on: m3, docker: service ls}
      - show: swarm
    stops:
      - when: managers == 1 and writable
        say: m3 is now 1 of 1, and leads. Its copy of the state is the swarm.
        point: quorum
    why:
      - say: m3 never received orders. A confirmed change is lost, and its worker has stopped the container.
        point: m3
  - title: Three managers again
    layers: [quorum, operator]
    say:
      - say: One manager tolerates no failure, so we promote two workers. On a real Docker older than 26.1.4, restart their daemons first.
        point: [w1, w2]
    ask: What is the quorum afterwards?
    options:
      - {text: 2 of 3, if: managers == 3 and writable}
      - text: 3 of 5, because m1 and m2 still count
        why: The forced cluster dropped m1 and m2 from Raft. `docker node rm` only tidies the list of nodes.
    task: Promote w1 and w2.
    do: {on: m3, docker: node promote w1 w2}
    goal: role(w1) == manager and role(w2) == manager
    then:
      - until: managers == 3 and node(m1) == down and node(m2) == down and running(web on w3) == 3
      - {on: m3, docker: node rm m1 m2}
      - show: swarm
    stops:
      - when: managers == 3
        say: w1 and w2 have joined m3 as managers.
        point: quorum
    why:
      - say: web may run only on workers, so its tasks have left the new managers.
        point: w3
  - title: A lost manager turns up
    layers: [quorum, operator]
    ask: m1's disk has survived after all, and m1 starts. Does it rejoin?
    options:
      - text: Yes, as a follower
        why: m1 belongs to the old group of managers, and the new group does not know it.
      - text: Yes, and it brings orders back
        why: Two histories are never merged. orders stays lost.
      - {text: "No", if: managers == 3 and replicas(orders) == 0, shows: Error}
    task: Restart m1.
    do: {restart: m1}
    goal: up(m1)
    then:
      - wait: 30s
      - {on: m1, docker: node ls, exit: 1}
      - wait: 1s
      - {on: m1, docker: swarm leave --force}
      - {on: m3, docker: swarm join-token -q worker, as: TOKEN}
      - {on: m1, docker: "swarm join --token $TOKEN m3:2377"}
      - wait: 5s
    stops:
      - event: reply
        say: m1 runs, but it is alone in the old group, and its commands fail.
        point: m1
    why:
      - say: m1 had to leave the old swarm, and has joined as a new worker.
        point: m1
        holds: role(m1) == worker
remember:
  - Bring lost managers back if you can; then nothing is lost.
  - Otherwise force a new cluster on one manager only, the one with the newest copy. With autolock on, that fails.
  - Then add managers before anything else.
next: [demo random-timeouts]
