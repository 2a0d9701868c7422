lesson: 1
name: lost-worker
title: A worker is lost and returns
about: A worker's tasks are replaced, and do not come back to it.
cluster: {managers: 1, workers: 3}
setup:
  - wait: 5s
  - {on: m1, docker: service create --name web --replicas 6 --constraint node.role==worker nginx}
steps:
  - title: A worker is lost
    say: The service web has 6 replicas, two on each worker.
    ask: w1 loses power. When do 6 containers run again?
    options:
      - Within a second
      - {text: After about 20 seconds, if: running(web) == 6}
      - When w1 is back
    task: Crash w1.
    do: {crash: w1}
    goal: not up(w1)
    then:
      - {until: running(web) == 6, takes: 12s..28s}
      - wait: 1s
      - show: log
      - show: swarm
    why: >-
      It took ${waited}. Workers report every 5 seconds, and one that is silent for about 15 is marked Down.
      A replacement then waits for the restart delay of 5 seconds. A task never moves: these are new tasks in the old slots.
  - title: It returns
    ask: w1 restarts. How many containers does it get?
    options:
      - Its two old ones
      - Two new ones
      - {text: None, if: running(on w1) == 0}
    task: Restart w1.
    do: {restart: w1}
    goal: up(w1)
    then:
      - until: node(w1) == ready
      - wait: 30s
      - show: swarm
    why: Six are desired and six run. Swarm does not stop a healthy container for the sake of balance.
  - title: Spread again
    ask: A forced update replaces all tasks, one by one. Where do the new ones go?
    options:
      - Each to the node of the task that it replaces
      - {text: Two to each worker, if: running(on w1) == 2 and running(on w2) == 2}
      - All to w1
    task: Run `docker service update --force web`.
    do: {on: m1, docker: service update --force --quiet web}
    goal: running(web on w1) > 0
    then:
      - wait: 30s
      - show: swarm
    why: Each new task goes to the node with the fewest tasks of the service. The price is a restart of every container.
  - title: Switched off on purpose
    ask: w2 needs maintenance. Does draining it first make a difference?
    options:
      - No, the same 20 seconds
      - {text: "Yes, its tasks are replaced within seconds", if: running(web) == 6 and running(on w2) == 0}
    task: Drain w2.
    do: {on: m1, docker: node update --availability drain w2}
    goal: running(on w2) == 0 and up(w2)
    then:
      - {until: running(web) == 6, takes: 0s..5s}
      - show: swarm
    why: >-
      The gap was ${waited}: there is no failure to detect, and no restart delay.
      `docker node update --availability active w2` lets it take tasks again.
remember:
  - A lost worker's tasks run elsewhere about 20 seconds later, if there is room.
  - Swarm never rebalances by itself.
  - Drain a node before you switch it off.
  - The leader is what replaces tasks. Without a quorum, nothing does.
next: [demo services-and-stacks]
