lesson: 1
name: network-partition
title: The network splits. Which side continues?
about: No machine crashes, and there is a client on each side.
cluster: {managers: 3, workers: 2}
layers: [quorum, operator, log]
setup:
  - wait: 5s
  - {on: m1, docker: service create --name web --replicas 2 --constraint node.role==worker nginx}
steps:
  - title: The leader is cut off
    say:
      - say: A switch fails. The leader m1 keeps running, but it reaches no other machine.
        point: m1
    ask: Right after the cut, a client creates the service `left` on m1. What does it get?
    options:
      - text: Success, because m1 is the leader
        why: A leader confirms a change only when a second manager has it too.
      - {text: An error, shows: Error response from daemon}
      - text: A redirect to the other side
        why: m1 knows of no other leader, and could not reach one.
    then:
      - isolate: m1
      - wait: 500ms
      - {on: m1, docker: service create --detach --name left nginx, exit: 1}
      - until: writable and leaders == 1
      - show: swarm
    stops:
      - event: [command, append]
        say: m1 writes `left` into its own log. Its copies do not get through.
        point: log
      - event: reply
        say: m1 has given up and stepped down. The client gets an error.
        point: operator
        layers: [quorum, operator]
    why:
      - say: The other two managers are a majority, and have elected ${leader}.
        point: leader
  - title: The client on the other side
    layers: [quorum, operator]
    ask: Another client creates the service `right` on m2. Does that work?
    options:
      - {text: "Yes", if: running(right) == 1}
      - text: No, a partition stops both sides
        why: {say: It stops a side without a quorum. This side has 2 of 3., point: quorum}
    task: On m2, create a service `right` from nginx.
    do: {on: m2, docker: service create --quiet --name right nginx}
    goal: running(right) == 1
    then: {show: swarm}
    stops:
      - when: replicas(right) == 1
        say: m2 and m3 both have `right`, so it is committed.
        point: [m2, m3]
    why:
      - say: Only one side can have a quorum, so only one side can commit.
        point: quorum
  - title: A worker is cut off
    layers: [quorum]
    say:
      - say: Now w1 loses its network too. It runs one of the 2 replicas of web.
        point: w1
        holds: running(web on w1) == 1
    ask: How many containers of web run a minute later, on all machines together?
    options:
      - text: "1"
        why: w1 has no order to stop its container, and the leader replaces what it cannot see.
      - text: "2"
        why: {say: That is what docker reports. But nobody can tell w1 to stop the old container., point: w1}
      - {text: "3", if: running(web) == 3}
    then:
      - isolate: w1
      - until: running(web on w2) == 2
      - wait: 5s
      - show: swarm
    stops:
      - when: node(w1) == down
        say: To the leader, a silent worker looks like a dead one. It marks w1 as down.
        point: w1
      - when: running(web) == 3
        say: The replacement runs on w2, and the old container still runs on w1.
        point: [w2, w1]
    why:
      - say: Raft protects the swarm's state, not your application. One replica of a database can run twice.
        point: web
  - title: The network heals
    layers: [quorum]
    ask: What becomes of `left`, which is in m1's log?
    options:
      - text: The logs are merged, and both services exist
        why: Raft never merges. Each place in the log has one entry, and the leader's counts.
      - {text: It is discarded, if: replicas(left) == 0 and replicas(right) == 1}
      - text: It replaces `right`, because it came first
        why: "`right` was committed and `left` was not. A committed entry is never replaced."
    task: Heal the network.
    do: {heal: all}
    goal: reachable(managers) == 3
    then:
      - wait: 30s
      - until: writable and running(web) == 2
      - wait: 10s
      - {on: m1, docker: "service ls --format '{{.Name}}'", lacks: left}
      - show: swarm
    stops:
      - event: fault
        say: The links are back. In the place where m1 has `left`, the other two logs have another entry.
        point: log
        layers: [quorum, log]
      - event: overwrite
        say: The leader has overwritten m1's uncommitted entries with its own.
        point: log
    why:
      - say: That breaks no promise, because the client of `left` never got a confirmation.
        point: log
      - say: And w1 has stopped its surplus container.
        point: w1
        holds: running(web on w1) == 0
remember:
  - The side with a majority of the managers continues, wherever the leader was.
  - During a partition, more containers can run than you asked for.
next: [demo force-new-cluster]
