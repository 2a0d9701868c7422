lesson: 1
name: one-commit
title: When is a change committed?
about: One change on its way to every manager, message by message.
cluster: {managers: 3}
network: {delay: 5ms}
disk: {sync: 2ms}
layers: [quorum, raft, log, operator]
setup:
  - {delay: m3, by: 35ms}
  - wait: 15s
steps:
  - title: A near and a far follower
    say:
      - say: Every change is an entry in the log. Writing it to a disk takes 2 ms.
        point: log
      - say: A message between m1 and m2 takes 5 ms.
        point: m2
      - say: m3 is far away. A message to it takes 40 ms.
        point: m3
    ask: We add a label to a node. When is that change committed?
    options:
      - text: After 2 ms, when m1 has it on disk
        why: If m1 failed then, the change would be gone. One copy is no promise.
      - {text: "After 14 ms, when m2 has acknowledged it", shows: " 14.0 ms  m1 COMMITS"}
      - text: After 84 ms, when m3 has acknowledged it too
        why: {say: m1 did not wait for m3. It committed before m3 even had the entry., point: m3}
    then:
      - {on: m1, docker: node update --label-add colour=red m1}
      - wait: 500ms
      - show: messages
    stops:
      - event: append
        say: "0 ms: m1 appends the entry to its log. When it is on disk, m1 sends it to both followers."
        point: log
      - event: copy
        say: "7 ms: m2 has the entry. It writes it to its disk, and acknowledges it."
        point: who
      - event: commit
        say: "14 ms: two of three disks have the entry. m1 commits it, and replies to you."
        point: log
      - event: copy
        say: "42 ms: only now does the entry reach m3."
        point: who
    why:
      - say: Every future majority includes m1 or m2, so this entry can never be lost by an election.
        point: [m1, m2]
  - title: Without the near follower
    ask: m2 fails. How long does the next commit take?
    options:
      - text: 14 ms, as before
        why: {say: "The second copy now has to be on m3, which is 40 ms away.", point: m3}
      - {text: 84 ms, shows: " 84.0 ms  m1 COMMITS"}
      - text: It waits for m2
        why: Any second copy will do. m1 and m3 are a majority too.
    task: Crash m2.
    do: {crash: m2}
    goal: not up(m2)
    then:
      - {on: m1, docker: node update --label-add colour=green m1}
      - wait: 500ms
      - show: messages
    stops:
      - event: [command, copy]
        say: "42 ms: m3 has the entry. Its acknowledgement has the same long way back."
        point: who
      - event: commit
        say: "84 ms: m1 commits."
        point: log
    why:
      - say: A commit takes as long as the fastest majority, and that now includes m3.
        point: m3
  - title: Without any follower
    ask: m3 fails too. How far does the next change get?
    options:
      - text: m1 rejects it without writing anything
        why: m1 cannot see that m3 is off. It finds out only when the replies stay away.
      - text: m1 commits it alone
        why: {say: One of three is no majority. The other two might be electing a leader right now., point: quorum}
      - {text: "Onto m1's disk, but it is not committed", shows: [m1 has entry, Error]}
    task: Crash m3.
    do: {crash: m3}
    goal: not up(m3)
    then:
      - {on: m1, docker: node update --label-add colour=blue m1, exit: 1}
      - show: messages
    stops:
      - event: [command, append]
        say: m1 appends the entry and sends it, as always. Nobody acknowledges it.
        point: log
    why:
      - say: An entry in a log is only a proposal. The next leader either commits it or overwrites it.
        point: log
remember:
  - Committed means on the disks of a majority. Only then does the client get a confirmation.
  - A slow minority does not slow a commit down.
next: [demo more-managers]
