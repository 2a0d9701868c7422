lesson: 1
name: first-minute
title: The first minute
about: Every part of the picture, one sentence at a time.
cluster: {managers: 3, workers: 2}
layers: []
setup:
  - wait: 5s
steps:
  - title: A website on five computers
    say:
      - say: Each card is a computer. Computers that work as one are called a swarm.
        point: w1
      - say: Managers decide what runs where. Workers do the work.
        point: [m1, m2, m3]
    then:
      - wait: 1s
      - {on: m1, docker: service create --quiet --name web --replicas 2 -p 8080:80 --constraint node.role==worker nginx}
      - wait: 1s
      - show: swarm
    stops:
      - event: reply
        say: This is a running program, in a package called a container. A swarm calls it a task.
        point: web.1
    why:
      - say: Copies of one program form a service. This one, web, is a website.
        point: web
      - say: Visitors use the website. Each moving dot is one request for a page.
        point: visitors
        layers: [visitors]
        holds: answers(8080) == 5
  - title: Somebody is in charge
    layers: [visitors, operator]
    say:
      - say: You are the operator, who tells the swarm what to run. Ask for four copies.
        point: operator
    then:
      - wait: 1s
      - {on: m1, docker: service scale --detach web=4}
      - until: running(web) == 4
      - wait: 2s
      - show: swarm
    stops:
      - event: command
        say: Your command goes to a manager. To scale is to change the number of copies.
        point: operator
      - event: append
        say: One manager is the leader, the others are followers. The leader adds your change to its log, the list of all changes.
        point: log
        layers: [visitors, operator, log]
      - event: commit
        say: A change is committed, or final, once more than half of the managers have it. That many are a quorum.
        point: quorum
        layers: [visitors, operator, log, quorum]
    why:
      - say: The workers have started two more tasks. That is the whole picture. Next, you break it.
        point: web
        holds: running(web) == 4
remember:
  - A service is copies of a program. Each copy is a task, which runs in a container.
  - Managers decide, and workers run tasks. One manager is the leader.
  - A change needs a quorum, which is more than half of the managers.
next: [demo one-manager]
