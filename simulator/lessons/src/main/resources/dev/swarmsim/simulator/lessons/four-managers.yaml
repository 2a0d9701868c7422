lesson: 1
name: four-managers
title: Are four managers safer than three?
about: Crash two of four, split them between two rooms, and add a fifth.
cluster: {managers: 4, workers: 2}
layers: [quorum]
setup:
  - wait: 5s
  - {on: m1, docker: service create --name web --replicas 2 --constraint node.role==worker nginx}
steps:
  - title: Two of four fail
    layers: []
    say:
      - say: Three managers survive the loss of one. To be safer, this swarm has four.
        point: [m1, m2, m3, m4]
    ask: Can it still be changed after the loss of two?
    options:
      - {text: "No", if: leader == none and up(m1)}
      - text: Yes, half of the managers are enough
        why: If half were enough, the other half could decide something else at the same time.
      - text: Yes, if the leader is not one of them
        why: {say: "The leader m1 survived, and had to step down all the same.", point: m1}
    task: Crash m3 and m4.
    do: {crash: [m3, m4]}
    goal: up(managers) == 2 and up(m1)
    then:
      - wait: 30s
      - show: swarm
    stops:
      - when: up(managers) == 2
        say: A majority is more than half. Of four managers that is 3, and 2 are up.
        point: quorum
        layers: [quorum]
      - event: step-down
        say: m1 gets replies from too few managers, and steps down.
        point: who
    why:
      - say: Four managers tolerate one failure, like three. And they have one more machine that can fail.
        point: quorum
  - title: Repair
    task: Restart m3 and m4.
    do: {restart: [m3, m4]}
    goal: up(managers) == 4
    then:
      - until: writable
      - wait: 20s
      - until: writable
    why:
      - say: The quorum is back, and ${leader} leads.
        point: leader
  - title: Two rooms
    say:
      - say: m1 and m2 stand in one room, and m3 and m4 in another.
        point: [m1, m2]
    ask: The link between the rooms fails. Which room can change the swarm?
    options:
      - text: The one with the leader
        why: A leader that reaches only one other manager has 2 of the 3 that it needs.
      - text: Both
        why: Then there would be two swarms with different histories. The quorum exists to prevent that.
      - {text: Neither, if: leader == none and up(managers) == 4}
    task: Cut m1 and m2 off from m3 and m4.
    do: {partition: [[m1, m2], [m3, m4]]}
    goal: reachable(managers) == 2 and up(managers) == 4
    then:
      - wait: 30s
      - show: swarm
    stops:
      - when: reachable(managers) == 2
        say: All four managers run, but each room has only 2 of the 3 that are needed.
        point: quorum
    why:
      - say: Nobody can be elected. An odd number would not split evenly, so one room would have a majority.
        point: [m1, m2, m3, m4]
  - title: The fifth manager
    say:
      - say: We repair the link, and promote w1 to a fifth manager. Then m3 and m4 fail again.
        point: w1
    ask: Is there a quorum this time?
    options:
      - {text: "Yes", if: writable and managers == 5 and up(managers) == 3}
      - text: "No"
        why: The quorum did not grow with the fifth manager. More than half of five is still 3.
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
    stops:
      - when: managers == 5
        say: Now there are five managers, and the quorum is still 3.
        point: quorum
    why:
      - say: Three of five are up, which is enough. Only every second manager adds tolerance.
        point: quorum
remember:
  - Three or four managers tolerate one failure, five or six tolerate two, and seven tolerate three.
  - Use 3, 5 or 7.
next: [demo half-is-not-a-majority, quorum 4]
