lesson: 1
name: network-partition
title: A partition with a client on each side
about: The leader ends up in the minority.
cluster: {managers: 3, workers: 2}
setup:
  - wait: 5s
  - {on: m1, docker: service create --name web --replicas 2 --constraint node.role==worker nginx}
steps:
  - title: The client in the minority
    say: A switch fails. The leader m1 and w1 are on one side; m2, m3 and w2 are on the other. No machine crashes.
    ask: Right after the cut, a client creates the service `left` on m1. What does it get?
    options:
      - Success, because m1 is the leader
      - {text: An error, shows: Error response from daemon}
      - A redirect to the other side
    then:
      - partition: [[m1, w1], [m2, m3, w2]]
      - {on: m1, docker: service create --detach --name left nginx, exit: 1}
      - until: writable and leaders == 1
      - show: swarm
    why: >-
      m1 appended the change to its log, but no second manager could confirm it.
      m1 stepped down, and the other side elected ${leader}.
  - title: The client in the majority
    ask: Another client creates the service `right` on m2. Does that work?
    options:
      - {text: "Yes", if: running(right) == 1}
      - No, a partition stops both sides
    task: On m2, create a service `right` from nginx.
    do: {on: m2, docker: service create --quiet --name right nginx}
    goal: running(right) == 1
    then: {on: m1, docker: service ls, exit: 1}
    why: m2 and m3 are a quorum. At most one side can be, so there is only one history.
  - title: Count the containers
    say: web has 2 replicas, and one of them was on w1.
    ask: How many containers of web run on all machines together?
    options:
      - "1"
      - "2"
      - {text: "3", if: running(web) == 3}
    then:
      - until: running(web on w2) == 2
      - show: swarm
    why: >-
      To the leader, a cut-off worker looks like a dead one, so its task was replaced. w1 keeps running the old one.
      Raft protects the swarm's state, not your application: one replica of a database can run twice.
  - title: The network heals
    ask: What becomes of `left`, which is in m1's log?
    options:
      - The logs are merged, and both services exist
      - {text: It is discarded, if: replicas(left) == 0 and replicas(right) == 1}
      - It replaces `right`, because it came first
    task: Heal the network.
    do: {heal: all}
    goal: reachable(managers) == 3
    then:
      - wait: 30s
      - until: writable and running(web) == 2
      - wait: 10s
      - {on: m1, docker: "service ls --format '{{.Name}}'", lacks: left}
      - show: swarm
    why: >-
      The leader overwrites a follower's uncommitted entries with its own. That breaks no promise, because the client never got a confirmation.
      w1 has stopped its surplus container.
remember:
  - The side with a majority of the managers continues, wherever the leader was.
  - During a partition, more containers can run than you asked for.
next: [demo force-new-cluster]
