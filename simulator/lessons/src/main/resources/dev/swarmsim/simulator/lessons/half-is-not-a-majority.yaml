lesson: 1
name: half-is-not-a-majority
title: What if half of the managers were enough?
about: A swarm uses the textbook formula (N+1)/2 with four managers.
cluster: {managers: 4, quorum-rule: half}
layers: [quorum, raft]
setup:
  - wait: 10s
steps:
  - title: A quorum of two
    say:
      - Many texts give the quorum of N managers as (N+1)/2. For 3, 5 and 7 that is right.
      - say: For 4, integer division makes it 2. Unlike Docker, this swarm uses that formula.
        point: quorum
    ask: The network splits into two and two. How many leaders are there a minute later?
    options:
      - text: None
        why: With Docker's rule you would be right. But here two managers are enough.
      - text: One
        why: {say: "m1 stayed, but nothing told the other side that it was still there.", point: m1}
      - {text: Two, if: leaders == 2}
    task: Cut m1 and m2 off from m3 and m4.
    do: {partition: [[m1, m2], [m3, m4]]}
    goal: reachable(managers) == 2 and up(managers) == 4
    then:
      - wait: 60s
      - until: leaders == 2
      - show: swarm
    stops:
      - when: reachable(managers) == 2
        say: m1 still reaches m2. Under this rule that is a quorum, so it stays the leader.
        point: m1
      - event: elected
        say: ${who} has two votes, which is a quorum too.
        point: who
    why:
      - say: Two leaders, and each of them can commit. This is called a split brain.
        point: [m1, leader]
  - title: A client on each side
    layers: [quorum, operator, log]
    say:
      - say: A service's name is unique in a swarm. One client creates `db` on m1, and another on m3.
        point: [m1, m3]
    ask: They use different images. Which command succeeds?
    options:
      - {text: Both, shows: ["db postgres", "db mysql"]}
      - text: The first
        why: m3 never learned of the first command, so it saw no conflict.
      - text: The one on the side with the newer term
        why: Terms are compared only when messages arrive, and none crosses the cut.
    then:
      - {on: m1, docker: service create --detach --name db postgres}
      - wait: 2s
      - {on: m3, docker: service create --detach --name db mysql}
      - wait: 2s
      - {on: m1, docker: "service ls --format '{{.Name}} {{.Image}}'"}
      - {on: m3, docker: "service ls --format '{{.Name}} {{.Image}}'"}
    stops:
      - event: reply
        say: The side of m1 has committed `db` with postgres.
        point: m1
      - event: reply
        say: The side of m3 has committed `db` with mysql.
        point: m3
    why:
      - say: The logs now have different committed entries in the same places. No repair can keep both promises.
        point: log
      - say: Raft is safe only because any two quorums share a manager. Two halves share none.
        point: quorum
remember:
  - The quorum is more than half. (N+1)/2 says the same only if you round up.
  - With a true majority both halves stop. That is the price of never having two histories.
next: [demo five-in-zones]
