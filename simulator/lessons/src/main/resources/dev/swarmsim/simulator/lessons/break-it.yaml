lesson: 1
name: break-it
title: Break it in two moves
about: Take a well-built shop down, so that it stays down.
cluster:
  managers: {count: 3, zones: [a, b, c]}
  workers: {count: 3, zones: [a, b, c]}
layers: [zones, quorum, visitors]
setup:
  - wait: 5s
  - {on: m1, docker: "service create --name shop --replicas 6 -p 8080:80 nginx"}
steps:
  - title: Your first move
    say:
      - say: This shop has three zones, three managers, and a container on every machine.
        point: shop
      - You have two moves, a minute apart. You win if in the end no container runs, and nobody can change that.
    choose:
      - text: Crash the manager m1
        do: {crash: m1}
        stops: {event: fault, say: m1 is off., point: m1}
      - text: Cut the power of zone b
        do: {crash: label zone=b}
        stops: {event: fault, say: Zone b is off., point: zone b}
      - text: Crash all workers
        do: {crash: workers}
        stops: {event: fault, say: All workers are off., point: [w1, w2, w3]}
      - text: Kill every container of the shop
        do: {die: shop}
        stops: {event: fault, say: Every container has exited., point: shop}
      - text: Cut the cables between the zones
        do: {partition: [[m1, w1], [m2, w2], [m3, w3]]}
        stops: {event: fault, say: Each zone is on its own., point: [zone b, zone a, zone c]}
    then: [{wait: 60s}, {show: swarm}]
    why:
      - say: A minute later, ${running(shop)} containers run.
        point: shop
  - title: Your second move
    choose:
      - text: Crash the manager m1
        do: {crash: m1}
        stops: {event: fault, say: m1 is off., point: m1}
      - text: Cut the power of zone b
        do: {crash: label zone=b}
        stops: {event: fault, say: Zone b is off., point: zone b}
      - text: Crash all workers
        do: {crash: workers}
        stops: {event: fault, say: All workers are off., point: [w1, w2, w3]}
      - text: Kill every container of the shop
        do: {die: shop}
        stops: {event: fault, say: Every container has exited., point: shop}
      - text: Cut the cables between the zones
        do: {partition: [[m1, w1], [m2, w2], [m3, w3]]}
        stops: {event: fault, say: Each zone is on its own., point: [zone b, zone a, zone c]}
    then: [{wait: 60s}, {show: swarm}]
    score:
      - {text: The swarm cannot be changed, if: not writable}
      - {text: No container of the shop runs, if: running(shop) == 0}
    why:
      - say: "Containers that run a minute later: ${running(shop)}."
        point: shop
remember:
  - A swarm with a quorum repairs whatever it can. Without one, every loss is permanent.
  - So the order of two faults can matter more than their size.
