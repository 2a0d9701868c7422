lesson: 1
name: four-managers
title: Why four managers are no better than three
about: A fourth manager raises the quorum, not the tolerance.
cluster: {managers: 4, workers: 2}
setup:
  - wait: 5s
  - {on: m1, docker: service create --name web --replicas 2 --constraint node.role==worker nginx}
steps:
  - title: Two of four fail
    say: Three managers survive the loss of one. To be safer, this swarm has four.
    ask: Does it survive the loss of two?
    options:
      - Yes, half of the managers are enough
      - Yes, if the leader is not one of them
      - {text: "No", if: leader == none and up(m1)}
    task: Crash m3 and m4.
    do: {crash: [m3, m4]}
    goal: up(managers) == 2 and up(m1)
    then:
      - wait: 30s
      - show: swarm
    why: >-
      A majority is more than half: 3 of 4. Four managers tolerate one failure, like three,
      and have one more machine that can fail.
  - title: Repair
    task: Restart both managers.
    do: {restart: [m3, m4]}
    goal: up(managers) == 4
    then:
      - until: writable
      - wait: 20s
      - until: writable
    why: The quorum is back, and ${leader} leads.
  - title: Two rooms
    say: m1 and m2 are in one room, m3 and m4 in another. The link between the rooms fails.
    ask: Which room can change the swarm?
    options:
      - The one with the leader
      - Both
      - {text: Neither, if: leader == none and up(managers) == 4}
    task: Cut m1 and m2 off from m3 and m4.
    do: {partition: [[m1, m2], [m3, m4]]}
    goal: reachable(managers) == 2 and up(managers) == 4
    then:
      - wait: 30s
      - show: swarm
    why: >-
      All four managers run, and none can be elected. An odd number cannot be split evenly:
      of two sides, one always has the majority.
  - title: The fifth manager
    say: We repair the link and promote w1. Then m3 and m4 fail again.
    ask: Is there a quorum this time?
    options:
      - {text: "Yes", if: writable and managers == 5 and up(managers) == 3}
      - "No"
    then:
      - heal: all
      - wait: 60s
      - until: writable
      - {on: leader, docker: node promote w1}
      - until: managers == 5
      - wait: 10s
      - crash: [m3, m4]
      - until: writable
      - show: swarm
    why: The majority of five is still 3. Only every second manager adds tolerance.
remember:
  - "N managers tolerate (N - 1)/2 failures, rounded down: 1 of 3, 1 of 4, 2 of 5, 2 of 6, 3 of 7."
  - Use 3, 5 or 7.
next: [demo half-is-not-a-majority, quorum 4]
