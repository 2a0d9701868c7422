lesson: 1
name: force-new-cluster
title: Force a new cluster, and pay its price
about: A swarm is recovered from one manager's copy.
cluster: {managers: 3, workers: 3}
setup:
  - wait: 5s
  - {on: m1, docker: service create --name web --replicas 3 --constraint node.role==worker nginx}
steps:
  - title: A change without m3
    say: The swarm runs the service web. m3 is about to go down for a while.
    ask: Meanwhile we create the service `orders`. Is it committed?
    options:
      - {text: "Yes", if: running(orders) == 1}
      - Only provisionally, until m3 has it too
    task: Crash m3.
    do: {crash: m3}
    goal: not up(m3)
    then:
      - {on: m1, docker: service create --quiet --name orders --constraint node.role==worker nginx}
      - show: swarm
    why: m1 and m2 have it on disk, and they are a majority.
  - title: Two managers are lost for good
    say: Now m1 and m2 are lost with their disks, and m3 comes back.
    ask: Can m3 demote the two, so that it is a majority alone?
    options:
      - Yes, dead managers can always be removed
      - {text: "No", shows: does not have a leader}
    task: Crash m1 and m2, then restart m3.
    do: [{crash: [m1, m2]}, {restart: m3}]
    goal: up(m3) and not up(m1) and not up(m2)
    then:
      - wait: 30s
      - {on: m3, docker: node demote m1 m2, exit: 1}
    why: The list of managers is part of the state. Changing it needs the quorum that is missing.
  - title: The price
    say: One command needs no votes. It declares this manager's copy to be the swarm, with itself as the only manager.
    ask: Which services exist afterwards?
    options:
      - None; it is a new swarm
      - {text: Only web, if: running(web) == 3 and replicas(orders) == 0 and running(orders) == 0}
      - web and orders, because both were committed
    task: On m3, run `docker swarm init --force-new-cluster`.
    do: {on: m3, docker: swarm init --force-new-cluster}
    goal: managers == 1 and writable
    then:
      - until: running(orders) == 0 and running(web) == 3 and node(w1) == ready and node(w2) == ready and node(w3) == ready
      - wait: 5s
      - {on: m3, docker: service ls}
      - show: swarm
    why: >-
      m3 never received orders. A confirmed change is lost, and its worker has stopped the container.
      Everything in m3's copy is kept: services, secrets, nodes and tokens.
  - title: Three managers again
    say: One manager tolerates no failure, so we need two more.
    ask: What is the quorum after w1 and w2 are promoted?
    options:
      - {text: 2 of 3, if: managers == 3 and writable}
      - 3 of 5, because m1 and m2 still count
    task: Promote w1 and w2.
    do: {on: m3, docker: node promote w1 w2}
    goal: role(w1) == manager and role(w2) == manager
    then:
      - until: managers == 3 and node(m1) == down and node(m2) == down and running(web on w3) == 3
      - {on: m3, docker: node rm m1 m2}
      - show: swarm
    why: >-
      The forced cluster dropped m1 and m2 from Raft; `node rm` only tidies the list.
      web is constrained to workers, so its tasks have left the new managers.
  - title: A lost manager turns up
    ask: m1's disk has survived after all, and m1 starts. Does it rejoin?
    options:
      - Yes, as a follower
      - Yes, and it brings orders back
      - {text: "No", if: managers == 3 and replicas(orders) == 0, shows: Error}
    task: Restart m1.
    do: {restart: m1}
    goal: up(m1)
    then:
      - wait: 30s
      - {on: m1, docker: node ls, exit: 1}
      - {on: m1, docker: swarm leave --force}
      - {on: m3, docker: swarm join-token -q worker, as: TOKEN}
      - {on: m1, docker: "swarm join --token $TOKEN m3:2377"}
    why: m1 belongs to the old Raft group. It has to leave that, and join as a new node.
remember:
  - Bring lost managers back if you can; then nothing is lost.
  - Otherwise force a new cluster on one manager only, the one with the newest copy.
  - Then add managers before anything else.
next: [demo random-timeouts]
