lesson: 1
name: five-in-zones
title: Five managers in three zones
about: Place managers so that no zone has a majority.
cluster:
  managers: {count: 5, zones: [a, b, c]}
  workers: {count: 3, zones: [a, b, c]}
setup:
  - wait: 5s
  - {on: m1, docker: service create --name web --replicas 3 --constraint node.role==worker --placement-pref spread=node.labels.zone nginx}
steps:
  - title: A zone loses power
    say: Machines in one zone fail together. The five managers are placed 2-2-1, and m1 leads.
    choose:
      - {text: "Zone a fails: m1, m4 and w1", do: {crash: label zone=a}}
      - {text: "Zone b fails: m2, m5 and w2", do: {crash: label zone=b}}
      - {text: "Zone c fails: m3 and w3", do: {crash: label zone=c}}
    ask: What happens to the zone's container of web?
    options:
      - {text: It is replaced in another zone, if: running(web) == 3 and writable}
      - It waits for its zone to return
      - It stays lost, because there is no quorum
    then:
      - until: running(web) == 3
      - show: swarm
    why: >-
      No zone has more than two managers, so at least three survive. The container was replaced after ${waited}.
  - title: One more
    say: The zone is still down, and ${up(managers)} managers are up. Now a follower fails as well.
    ask: Is there still a quorum?
    options:
      - {text: "Yes", if: writable and up(managers) == 3, why: "Zone c had only one manager, so three are left."}
      - {text: "No", if: not writable and up(managers) == 2, why: The zone had used up both failures that five managers tolerate.}
    then:
      - crash: one-follower
      - wait: 30s
      - show: swarm
    why: Dead managers count until you remove them, so the quorum stays at 3.
  - title: Only two zones
    say: >-
      We restart everything. Suppose that m3 had been in zone a, which makes it 3-2,
      and that zone a fails with m1, m3 and m4.
    ask: Does zone b take over?
    options:
      - Yes, its two managers elect a leader
      - {text: "No", if: leader == none and up(managers) == 2}
    then:
      - restart: all
      - wait: 20s
      - until: writable
      - crash: [m1, m3, m4]
      - wait: 30s
      - show: swarm
    why: >-
      Of two zones, one always has at least half of the managers, and its loss ends the quorum.
      More managers do not help; a third zone does.
remember:
  - "Surviving any zone takes three zones: 1-1-1, 2-2-1 or 3-2-2."
  - While a zone is down, there may be no tolerance left.
next: [demo network-partition]
