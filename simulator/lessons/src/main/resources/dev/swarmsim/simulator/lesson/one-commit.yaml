lesson: 1
name: one-commit
title: A commit, message by message
about: How one change gets from the leader to every manager.
cluster: {managers: 3}
network: {delay: 5ms}
disk: {sync: 2ms}
setup:
  - {delay: m3, by: 35ms}
  - wait: 15s
steps:
  - title: Append, replicate, commit
    say: >-
      Every change is an entry in the log of the leader, m1. A message to m2 takes 5 ms, one to m3 takes 40 ms,
      and a disk write takes 2 ms. We add a label to a node.
    ask: When is the change committed?
    options:
      - After 2 ms, when m1 has it on disk
      - {text: "After 14 ms, when m2 has acknowledged it", shows: " 14.0 ms  m1 COMMITS"}
      - After 84 ms, when m3 has acknowledged it too
    then:
      - {on: m1, docker: node update --label-add colour=red m1}
      - wait: 500ms
      - show: messages
    why: >-
      Write, send, write, reply: 2 + 5 + 2 + 5 ms. Then two of three disks have the entry, and every future majority includes one of them.
      Followers apply it when a later message brings the commit index.
  - title: Without the near follower
    ask: m2 fails. How long does the next commit take?
    options:
      - 14 ms, as before
      - {text: 84 ms, shows: " 84.0 ms  m1 COMMITS"}
      - It waits for m2
    task: Crash m2.
    do: {crash: m2}
    goal: not up(m2)
    then:
      - {on: m1, docker: node update --label-add colour=green m1}
      - wait: 500ms
      - show: messages
    why: A commit takes as long as the fastest majority, and that now includes m3.
  - title: Without any follower
    ask: m3 fails too. How far does the next change get?
    options:
      - m1 rejects it without writing anything
      - {text: "Onto m1's disk, but it is not committed", shows: [m1 has entry, Error]}
      - m1 commits it alone
    task: Crash m3.
    do: {crash: m3}
    goal: not up(m3)
    then:
      - {on: m1, docker: node update --label-add colour=blue m1, exit: 1}
      - show: messages
    why: An entry in a log is only a proposal. The next leader either commits it or overwrites it.
remember:
  - Committed means on the disks of a majority. Only then does the client get a confirmation.
  - A slow minority does not slow a commit down.
next: [demo more-managers]
