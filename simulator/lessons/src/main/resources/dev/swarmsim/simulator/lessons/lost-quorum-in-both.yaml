lesson: 1
name: lost-quorum-in-both
title: No quorum in both. What still works?
about: Swarm and Kubernetes lose their leader, and then their majority.
cluster: {orchestrator: kubernetes, managers: 3, workers: 2}
beside: swarm
layers: [quorum, visitors, operator]
setup:
  - wait: 10s
  - {on: m1, docker: "service create --name web --replicas 4 -p 80:80 --constraint node.role==worker nginx"}
  - kubectl: create deployment web --image nginx --replicas 4
  - kubectl: expose deployment web --port 80 --type NodePort
  - until: running(web) == 4
  - wait: 5s
steps:
  - title: The leader fails
    say:
      - say: Swarm's three managers keep its state, and agree on it by Raft. m1 leads.
        point: leader
        in: swarm
      - say: In Kubernetes, etcd does that. It uses Raft too, with a member on each control plane.
        point: cp1
        holds: leader == cp1
    ask: Both lose their leader. Which has a new one first?
    options:
      - text: Swarm
        why: Swarm's managers wait for 10 to 20 seconds without a heartbeat, and etcd's members for 1 to 2.
      - {text: Kubernetes, if: writable}
      - text: Both at the same time, since both use Raft
        why: The protocol is the same, but its timeouts are settings.
    task: Crash cp1, and with it m1.
    do: {crash: cp1}
    goal: not up(cp1)
    then:
      - {until: writable, takes: 500ms..5s}
      - {until: writable, in: swarm, takes: 5s..60s}
      - wait: 30s
    stops:
      - when: not up(cp1) and writable
        say: etcd has a new leader already, ${leader}. Swarm's managers are still waiting for a heartbeat.
        point: leader
      - when: writable
        in: swarm
        say: Now Swarm has one too, ${leader}.
        point: leader
    why:
      - say: etcd sends ten heartbeats a second, and gives up ten times sooner. In return, a slow disk or network unsettles it sooner.
        point: quorum
  - title: The majority fails
    ask: A second machine fails. Whose site stays up?
    options:
      - text: Only Swarm's
        why: The nodes of Kubernetes keep the routes that they have, too.
      - text: Only that of Kubernetes
        why: Swarm's workers keep their containers and routes, too.
      - {text: Both, if: running(web) == 4 and answers(80) == 3}
    task: Crash cp2, and with it m2.
    do: {crash: cp2}
    goal: not up(cp2)
    then:
      - wait: 30s
      - {on: m3, docker: service ls, refused: The swarm does not have a leader}
      - {on: cp3, kubectl: get pods, refused: Timeout}
    stops:
      - when: not up(cp2)
        say: One member of three is no majority. etcd can store nothing now.
        point: quorum
    why:
      - say: Visitors notice nothing, on either side. Running containers need no quorum.
        point: visitors
        in: swarm
        holds: running(web) == 4
      - say: But neither can even list its objects. docker says why. kubectl only waits for a minute, and reports a timeout.
        point: operator
  - title: A container crashes
    ask: Still without a quorum, a container of web crashes on each side. Which starts it again?
    options:
      - text: Swarm
        why: In Swarm a restart is a new task, and only a leader can create one.
      - {text: Kubernetes, if: running(web) == 4}
      - text: Neither
        why: Kubernetes needs no new object for this. The pod stays the same, and only its container is new.
    task: Kill a container of web.
    do: {die: web.1, code: 137}
    then:
      - wait: 45s
    why:
      - say: The kubelet has restarted the container by itself. It knows its pods, and needs no control plane for that.
        point: web
      - say: Swarm runs three of four, until it has a leader again.
        point: web
        in: swarm
        holds: running(web) == 3
  - title: The quorum returns
    ask: cp2 and m2 restart. What does Swarm's missing task need?
    options:
      - {text: Nothing more, if: running(web) == 4, in: swarm}
      - text: A forced update
        why: The desired state still says four, and the new leader compares that with what runs.
    task: Restart cp2, and with it m2.
    do: {restart: cp2}
    goal: up(cp2)
    then:
      - until: writable
      - {until: running(web) == 4, in: swarm}
      - wait: 30s
    stops:
      - when: writable
        say: etcd has a quorum and a leader again.
        point: quorum
    why:
      - say: Two of three are enough for both, and Swarm has replaced its task.
        point: web
        in: swarm
remember:
  - Both use Raft, and need a majority for every change.
  - etcd elects a new leader in about 2 seconds, and Swarm in about 15.
  - Without a quorum both sites stay up, but only Kubernetes restarts a container that crashes.
next: [demo bad-rollout-in-both]
