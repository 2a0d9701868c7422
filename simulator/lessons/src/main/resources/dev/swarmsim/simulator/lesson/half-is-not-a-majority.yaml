lesson: 1
name: half-is-not-a-majority
title: Why (N+1)/2 is wrong for an even N
about: Four managers with a quorum of two get a split brain.
cluster: {managers: 4, quorum-rule: half}
setup:
  - wait: 10s
steps:
  - title: A quorum of two
    say: >-
      Many texts give the quorum as (N+1)/2. That is right for 3, 5 and 7. For 4, integer division makes it 2.
      Unlike Docker, this swarm uses that formula.
    ask: The network splits into two and two. How many leaders are there a minute later?
    options:
      - None
      - One
      - {text: Two, if: leaders == 2}
    task: Cut m1 and m2 off from m3 and m4.
    do: {partition: [[m1, m2], [m3, m4]]}
    goal: reachable(managers) == 2 and up(managers) == 4
    then:
      - wait: 60s
      - until: leaders == 2
      - show: swarm
    why: m1 still reaches its "quorum" and stays leader. The other side has one too, and elected ${leader}.
  - title: Split brain
    say: A service name is unique in a swarm. A client on each side creates `db`, with different images.
    ask: Which command succeeds?
    options:
      - The first
      - The one on the side with the newer term
      - {text: Both, shows: ["db postgres", "db mysql"]}
    then:
      - {on: m1, docker: service create --detach --name db postgres}
      - {on: m3, docker: service create --detach --name db mysql}
      - {on: m1, docker: "service ls --format '{{.Name}} {{.Image}}'"}
      - {on: m3, docker: "service ls --format '{{.Name}} {{.Image}}'"}
    why: >-
      Both clients got a confirmation, and the two logs now contradict each other. No repair can keep both promises.
      Raft is safe only because any two quorums share a manager. Two halves share none.
remember:
  - The quorum is N/2, rounded down, + 1. (N+1)/2 is the same only if you round up.
  - With a true majority both halves stop. That is the price of never having two histories.
next: [demo five-in-zones]
