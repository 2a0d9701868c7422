lesson: 1
name: lost-worker
title: A worker fails. Where do its tasks go?
about: Lose a worker, get it back, and switch one off on purpose.
cluster: {managers: 1, workers: 3}
layers: [visitors]
setup:
  - wait: 5s
  - {on: m1, docker: "service create --name web --replicas 6 -p 8080:80 --constraint node.role==worker nginx"}
steps:
  - title: A worker is lost
    say:
      - say: The service web has 6 replicas, two on each worker.
        point: web
        holds: running(web on w1) == 2
    ask: w1 loses power. When do 6 containers run again?
    options:
      - text: Within a second
        why: A machine without power sends no goodbye. The manager has to wait until the silence is long enough.
      - {text: After about 20 seconds, if: running(web) == 6}
      - text: When w1 is back
        why: Swarm does not wait for a machine. You asked for six containers, wherever they run.
    task: Crash w1.
    do: {crash: w1}
    goal: not up(w1)
    then:
      - {until: running(web) == 6, takes: 12s..28s}
      - wait: 1s
      - show: log
      - show: swarm
    stops:
      - when: not up(w1)
        say: Two containers are gone, and nobody knows yet. For some seconds, visitors who are sent there get errors.
        point: visitors
      - when: node(w1) == down
        say: Workers report every 5 seconds. After about 15 seconds of silence, m1 marks w1 as down.
        point: w1
    why:
      - say: After a restart delay of 5 seconds, two new tasks run. It took ${waited} in all.
        point: [w2, w3]
  - title: It returns
    ask: w1 restarts. How many containers does it get?
    options:
      - text: Its two old ones
        why: Those tasks have ended, and others have their places. A task never starts twice.
      - text: Two new ones
        why: To move two tasks, Swarm would have to stop two that work.
      - {text: None, if: running(on w1) == 0}
    task: Restart w1.
    do: {restart: w1}
    goal: up(w1)
    then:
      - until: node(w1) == ready
      - wait: 30s
      - show: swarm
    stops:
      - when: node(w1) == ready
        say: w1 has reported, and is ready for tasks. Watch it for half a minute.
        point: w1
    why:
      - say: Six are desired and six run. Swarm does not stop a healthy container for the sake of balance.
        point: w1
  - title: A forced update
    ask: A forced update replaces all tasks, one by one. Where do the new ones go?
    options:
      - text: Each to the machine of the task that it replaces
        why: A new task knows nothing of the old one's machine. It is placed from scratch.
      - {text: Two to each worker, if: running(on w1) == 2 and running(on w2) == 2}
      - text: All to w1
        why: After two tasks, w1 no longer has the fewest.
    task: Force an update of web.
    do: {on: m1, docker: service update --force --quiet web}
    goal: running(web on w1) > 0
    then:
      - wait: 30s
      - show: swarm
    stops:
      - when: running(web on w1) > 0
        say: The first new task has gone to w1, which had the fewest tasks of this service.
        point: w1
    why:
      - say: The tasks are spread again. The price was a restart of every container.
        point: web
  - title: Switched off on purpose
    ask: w2 needs maintenance. Does draining it first make a difference?
    options:
      - {text: "Yes, its tasks are replaced within seconds", if: running(web) == 6 and running(on w2) == 0}
      - text: No, the same 20 seconds
        why: Most of those seconds went into noticing the failure. This time you told the manager.
    task: Drain w2.
    do: {on: m1, docker: node update --availability drain w2}
    goal: running(on w2) == 0 and up(w2)
    then:
      - {until: running(web) == 6, takes: 0s..5s}
      - wait: 1s
      - show: swarm
    stops:
      - when: running(on w2) == 0
        say: w2 has stopped its containers in an orderly way.
        point: w2
    why:
      - say: The gap was ${waited}. There was no failure to detect, and no restart delay.
        point: web
      - say: "`docker node update --availability active w2` lets it take tasks again."
        point: w2
remember:
  - A lost worker's tasks run elsewhere about 20 seconds later, if there is room.
  - Swarm never rebalances by itself.
  - Drain a node before you switch it off.
  - The leader is what replaces tasks. Without a quorum, nothing does.
next: [demo services-and-stacks]
