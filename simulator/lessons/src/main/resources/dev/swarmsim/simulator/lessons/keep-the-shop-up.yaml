lesson: 1
name: keep-the-shop-up
title: Keep the shop up and changeable through five faults
about: You make three decisions. Each fault is worth two points.
cluster:
  managers: {count: 1, zones: [a]}
  workers: {count: 6, zones: [a, b, c]}
layers: [zones, quorum, visitors]
setup:
  - wait: 5s
steps:
  - title: Choose the managers
    layers: [zones, quorum]
    say:
      - say: You have seven machines in three zones, and m1 is the only manager. How many do you want, and where?
        point: m1
    choose:
      - text: One is enough
      - text: Three, all in zone a
        do: {on: m1, docker: node promote w1 w4}
      - text: Three, one in each zone
        do: {on: m1, docker: node promote w2 w3}
      - text: Five, over all zones
        do: {on: m1, docker: node promote w1 w2 w3 w5}
    then: [{wait: 15s}, {show: swarm}]
    why:
      - say: The quorum is ${quorum(managers)} of ${managers}.
        point: quorum
  - title: Open the shop
    say: How does the shop run?
    choose:
      - text: One container
        do: {on: m1, docker: "service create --quiet --name shop -p 8080:80 nginx"}
      - text: Three containers in zone b
        do: {on: m1, docker: "service create --quiet --name shop -p 8080:80 --replicas 3 --constraint node.labels.zone==b nginx"}
      - text: Three containers, spread over the zones
        do: {on: m1, docker: "service create --quiet --name shop -p 8080:80 --replicas 3 --placement-pref spread=node.labels.zone nginx"}
    then: {show: swarm}
    why:
      - say: The shop is open. Now the faults begin.
        point: visitors
  - title: "Fault 1: a container crashes"
    then: [{wait: 1s}, {die: shop.1}, {wait: 15s}]
    stops: {event: fault, say: The container of shop.1 has crashed., point: shop}
    score:
      - {text: A container of the shop ran all the time, always: running(shop) > 0}
      - {text: The swarm can be changed afterwards, if: writable}
  - title: "Fault 2: the leader's machine burns out"
    then: [{wait: 1s}, {crash: m1}, {wait: 75s}, {show: swarm}]
    stops: {event: fault, say: m1 is lost for good., point: m1}
    score:
      - {text: A container of the shop ran all the time, always: running(shop) > 0}
      - {text: The swarm can be changed afterwards, if: writable}
  - title: Repair
    layers: [zones, quorum, visitors, operator]
    say:
      - say: m1 will not come back. What do you do before the next fault?
        point: m1
    choose:
      - text: Nothing
      - text: Promote w4
        do: {on: leader, docker: node promote w4, may-fail: true}
      - text: Demote m1, and promote w4
        do:
          - {on: leader, docker: node demote m1, may-fail: true}
          - wait: 5s
          - {on: leader, docker: node promote w4, may-fail: true}
    then: [{wait: 15s}, {show: swarm}]
    why:
      - say: "Managers that are up: ${up(managers)}."
        point: quorum
  - title: "Fault 3: zone b loses power"
    then: [{wait: 1s}, {crash: [w2, w5]}, {wait: 75s}, {show: swarm}]
    stops: {event: fault, say: Zone b is off., point: zone b}
    score:
      - {text: A container of the shop ran all the time, always: running(shop) > 0}
      - {text: The swarm can be changed afterwards, if: writable}
  - title: "Fault 4: zone a is cut off"
    then: [{restart: [w2, w5]}, {wait: 45s}, {isolate: [w1, w4]}, {wait: 75s}, {show: swarm}]
    stops: {event: [fault, fault], say: "Zone b is back, but now zone a has lost its network.", point: zone a}
    score:
      - {text: Visitors are served in zone c afterwards, if: answers(8080 on w6) == 1}
      - {text: The swarm can be changed from outside zone a, if: writable and leader != w1 and leader != w4}
  - title: "Fault 5: two machines at once"
    then: [{heal: all}, {wait: 45s}, {crash: [w3, w4]}, {wait: 75s}, {show: swarm}]
    stops: {event: [fault, fault], say: "The network is whole again, but w3 and w4 have failed together.", point: [w3, w4]}
    score:
      - {text: Visitors are served afterwards, if: answers(8080) == 4}
      - {text: The swarm can be changed afterwards, if: writable}
remember:
  - Replicas keep a site up, and managers keep it changeable. Both must be spread.
  - A dead manager counts until you demote it.
next: [demo break-it]
