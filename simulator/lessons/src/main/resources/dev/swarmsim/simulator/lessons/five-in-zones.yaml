lesson: 1
name: five-in-zones
title: How many zones do five managers need?
about: Whole data centres lose power.
cluster:
  managers: {count: 5, zones: [a, b, c]}
  workers: {count: 3, zones: [a, b, c]}
layers: [zones, quorum, visitors]
setup:
  - wait: 5s
  - {on: m1, docker: "service create --name web --replicas 3 -p 8080:80 --constraint node.role==worker --placement-pref spread=node.labels.zone nginx"}
steps:
  - title: A zone loses power
    say:
      - say: A zone is a group of machines that can fail together, such as a data centre.
        point: zone a
      - say: Zones a and b have two managers each, and zone c has one. Each zone runs one container of web.
        point: [zone c, zone a, zone b]
    choose:
      - text: Zone a fails
        do: {crash: label zone=a}
        stops: {event: fault, say: "Zone a is off, and with it the leader and one container.", point: zone a}
      - text: Zone b fails
        do: {crash: label zone=b}
        stops: {event: fault, say: "Zone b is off, and with it two managers and one container.", point: zone b}
      - text: Zone c fails
        do: {crash: label zone=c}
        stops: {event: fault, say: "Zone c is off, and with it one manager and one container.", point: zone c}
    ask: What happens to that zone's container of web?
    options:
      - {text: It is replaced in another zone, if: running(web) == 3 and writable}
      - text: It waits for its zone to return
        why: Spreading over zones is a preference. If a zone has no machine left, the task goes elsewhere.
      - text: It stays lost, because there is no quorum
        why: {say: "${up(managers)} of 5 managers are up, and 3 are needed.", point: quorum}
    then:
      - until: running(web) == 3
      - wait: 1s
      - show: swarm
    why:
      - say: No zone has more than two managers, so at least three survive.
        point: quorum
      - say: They replaced the container after ${waited}.
        point: web
  - title: One more
    say:
      - say: The zone is still down, and ${up(managers)} managers are up. Now a follower fails as well.
        point: quorum
    ask: Is there still a quorum?
    options:
      - text: "Yes"
        if: writable and up(managers) == 3
        why: {say: "Zone c had only one manager, so three are left.", point: quorum}
        otherwise: {say: "Two of the remaining three would be a majority, but the dead managers still count.", point: quorum}
      - text: "No"
        if: not writable and up(managers) == 2
        why: {say: The zone had used up both failures that five managers tolerate., point: quorum}
        otherwise: {say: "Five managers tolerate two failures, and this was only the second.", point: quorum}
    then:
      - crash: one-follower
      - wait: 30s
      - show: swarm
    stops:
      - event: fault
        say: ${who} is off too. ${up(managers)} of 5 are left.
        point: who
    why:
      - say: Dead managers count until you remove them, so the quorum stays at 3.
        point: quorum
  - title: Zone c closes
    say:
      - say: To save money, we give up zone c. All machines restart, and m3 and w3 move.
        point: zone c
    then:
      - restart: all
      - wait: 20s
      - until: writable
      - {on: leader, docker: node update --label-add zone=a m3}
      - {on: leader, docker: node update --label-add zone=b w3}
      - wait: 10s
    why:
      - say: Zone a now has three managers, and zone b has two.
        point: [zone a, zone b]
  - title: Only two zones
    ask: Zone a loses power. Does zone b take over?
    options:
      - text: Yes, its two managers elect a leader
        why: They cannot tell a dead zone from a cut cable, behind which three managers may still be working.
      - {text: "No", if: leader == none and up(managers) == 2}
    then:
      - crash: [m1, m3, m4, w1]
      - wait: 30s
      - show: swarm
    stops:
      - event: fault
        say: Zone a is off, with three of the five managers.
        point: zone a
    why:
      - say: Of two zones, one always has at least half of the managers. More managers do not help; a third zone does.
        point: quorum
remember:
  - "To survive the loss of any zone, you need three: with 1, 1 and 1 managers, or 2, 2 and 1, or 3, 2 and 2."
  - While a zone is down, there may be no tolerance left.
next: [demo network-partition]
