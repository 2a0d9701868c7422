lesson: 1
name: one-manager
title: One manager, and what its loss costs
about: What a manager does, and what keeps working without it.
cluster: {managers: 1, workers: 3}
setup:
  - wait: 5s
steps:
  - title: A service becomes tasks
    say: >-
      A swarm has managers, which store what should run and decide where, and workers, which run containers.
      This one has the manager m1 and three workers.
    ask: You ask for four containers of nginx. Where do they run?
    options:
      - All on the first worker, until it is full
      - On the three workers only
      - {text: "One on each node, the manager included", if: running(web on m1) == 1 and running(web) == 4}
    task: Create a service `web` with 4 replicas of nginx.
    do: {on: m1, docker: "service create --quiet --name web --replicas 4 nginx"}
    goal: running(web) == 4
    then: {show: swarm}
    why: >-
      The manager creates a task for each replica and puts it on the node with the fewest tasks of that service.
      A manager is also a worker, unless you drain it.
  - title: The manager fails
    ask: m1 loses power. How many containers of web run a minute later?
    options:
      - None; workers stop without a manager
      - {text: Three; the lost one is not replaced, if: running(web) == 3}
      - Four; a worker takes over
    task: Crash m1.
    do: {crash: m1}
    goal: not up(m1)
    then:
      - wait: 60s
      - show: swarm
    why: >-
      Workers keep their containers running. But only a manager creates tasks,
      so nothing replaces the container that was on m1.
  - title: Ask a worker
    ask: Can you scale the service from w1 instead?
    options:
      - Yes, every node has a copy of the swarm's state
      - Yes, the workers have elected a new manager
      - {text: "No", shows: This node is not a swarm manager}
    then: {on: w1, docker: service scale web=6, exit: 1}
    why: A worker knows only its own tasks, and never becomes a manager by itself.
  - title: The manager returns
    ask: m1 gets its power back. Must you create the service again?
    options:
      - {text: "No, and the fourth container comes back", if: running(web) == 4}
      - No, but it stays at three containers
      - Yes, the state was only in memory
    task: Restart m1.
    do: {restart: m1}
    goal: up(m1)
    then:
      - until: writable and running(web) == 4
      - show: swarm
    why: >-
      m1 read the state from its disk, compared it with what runs, and closed the gap in ${waited}.
      That disk has the only copy: if it is lost, so is the swarm.
remember:
  - Managers decide, workers run. Containers survive the loss of all managers.
  - Without a manager nothing is replaced, scaled or updated.
  - One manager tolerates no failure. Use three if that matters.
next: [demo leader-election]
