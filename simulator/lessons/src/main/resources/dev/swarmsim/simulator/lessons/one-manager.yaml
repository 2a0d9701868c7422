lesson: 1
name: one-manager
title: What happens without the manager?
about: A swarm has a single manager, and you switch it off.
cluster: {managers: 1, workers: 3}
layers: [operator, visitors]
setup:
  - wait: 5s
steps:
  - title: A service becomes tasks
    say:
      - say: m1 is the manager. It stores what should run, and decides where.
        point: m1
      - say: The other three machines are workers.
        point: [w1, w2, w3]
    ask: You ask for four containers of the web server nginx. Where do they run?
    options:
      - text: All on the first worker, until it is full
        why: Then one failure would take all four. Swarm spreads a service instead of packing it.
      - text: On the three workers only
        why: {say: "Look at m1: a manager runs tasks too, unless you drain it.", point: m1}
      - {text: "One on each machine, the manager included", if: running(web on m1) == 1 and running(web) == 4}
    task: Create a service `web` with 4 replicas, on port 8080.
    do: {on: m1, docker: "service create --quiet --name web --replicas 4 -p 8080:80 nginx"}
    goal: running(web) == 4
    then: [{wait: 2s}, {show: swarm}]
    stops:
      - event: commit
        say: m1 has stored your request. Now it creates one task for each replica.
        point: m1
    why:
      - say: Each task went to the machine with the fewest tasks of this service.
        point: web
  - title: The manager fails
    ask: m1 loses power. How many containers of web run a minute later?
    options:
      - text: None; workers stop without a manager
        why: {say: A worker needs the manager only for new orders. Its containers keep running., point: w1}
      - {text: Three; the lost one is not replaced, if: running(web) == 3}
      - text: Four; a worker takes over
        why: Workers never decide anything. Only a manager creates tasks.
    task: Crash m1.
    do: {crash: m1}
    goal: not up(m1)
    then:
      - wait: 60s
      - show: swarm
    stops:
      - when: not up(m1)
        say: The manager is off, and its container with it. Watch the others for a minute.
        point: m1
    why:
      - say: The site is still up. Visitors are served by the ${running(web)} containers that are left.
        point: visitors
        holds: answers(8080) == 3
  - title: Ask a worker
    ask: Can you scale the service from w1 instead?
    options:
      - text: Yes, every machine has a copy of the swarm's state
        why: Only managers have that copy. A worker knows its own tasks and nothing else.
      - text: Yes, the workers have elected a new manager
        why: Workers never vote. Only a manager can promote one.
      - {text: "No", shows: This node is not a swarm manager}
    then: [{on: w1, docker: service scale web=6, exit: 1}, {wait: 1s}]
    stops:
      - event: reply
        say: w1 rejects the command, because it is not a manager.
        point: operator
    why:
      - say: So the site stays up, but you cannot change it.
        point: [visitors, operator]
        holds: answers(8080) == 3
  - title: The manager returns
    ask: m1 gets its power back. Must you create the service again?
    options:
      - {text: "No, and the fourth container comes back", if: running(web) == 4}
      - text: No, but it stays at three containers
        why: You asked for four. A manager keeps comparing that number with what runs.
      - text: Yes, the state was only in memory
        why: A manager writes every change to its disk before it confirms it.
    task: Restart m1.
    do: {restart: m1}
    goal: up(m1)
    then:
      - until: writable and running(web) == 4
      - wait: 1s
      - show: swarm
    stops:
      - when: writable
        say: m1 has read the state from its disk. It says 4 replicas, and ${running(web)} run.
        point: m1
    why:
      - say: m1 closed the gap. But its disk has the only copy, and if that is lost, so is the swarm.
        point: web
remember:
  - Managers decide, workers run. Containers survive the loss of all managers.
  - Without a manager nothing is replaced, scaled or updated.
  - One manager tolerates no failure. Use three if that matters.
next: [demo leader-election]
