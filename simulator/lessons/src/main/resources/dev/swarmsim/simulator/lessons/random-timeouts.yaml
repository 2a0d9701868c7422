lesson: 1
name: random-timeouts
title: How long should a follower wait?
about: One election in slow motion, then the experiment of the Raft paper with a thousand runs.
cluster: {managers: 5}
# A round trip with the receiver's disk write takes 15 ms on average: the paper's broadcast time.
network: {delay: 6.4ms..6.6ms}
disk: {sync: 2ms}
layers: [quorum, raft]
setup:
  - wait: 10s
steps:
  - title: All at the same time
    say:
      - say: When a follower's timer runs out, it votes for itself and asks the others for their votes.
        point: m2
      - say: A leader needs more than half of all five managers, so 3 votes.
        point: quorum
    ask: m1 crashes, and we let all four timers run out at the same instant. Who wins that election?
    options:
      - text: m2, because it has the lowest name
        why: Names play no part. A manager votes for the first who asks, and each asked itself first.
      - text: The one whose requests arrive first
        why: They all arrived too late. Each manager had already voted for itself.
      - {text: Nobody, shows: ["votes no: it is a candidate itself", lost after]}
    task: Crash the leader, m1.
    do: {crash: m1}
    goal: not up(m1)
    then:
      - time-out: [m2, m3, m4, m5]
      - wait: 100ms
      - show: elections
      - until: writable
      - show: swarm
    stops:
      - when: candidates == 4
        say: Four candidates in term ${term}. Each has given its only vote to itself.
        point: [m2, m3, m4, m5]
      - event: candidate
        say: Nobody got 3 votes, so each drew a random timeout. That of ${who} was the shortest.
        point: who
      - event: vote
        say: In the new term the others have not voted yet, so ${who} says yes.
        point: who
    why:
      - say: ${leader} leads. The tie cost ${waited}, and chance broke it.
        point: leader
  - title: A thousand crashes
    say:
      - Now the experiment of the Raft paper (Ongaro and Ousterhout, 2014, figure 16), apart from this swarm.
      - Five members need 15 ms for a round trip, and two have logs too short to win. The leader crashes 1000 times for each setting.
    ask: Which timeout leaves the group without a leader for longest?
    options:
      - {text: Exactly 150 ms for all, shows: "Slowest: 150-150 ms"}
      - text: Random from 150 to 155 ms
        why: That is slow, but 5 ms of chance break the tie in the end.
      - text: Random from 150 to 300 ms
        why: It waits longest on average, but the first election almost always has a winner.
    then:
      election-timeouts: [150ms, 150ms..151ms, 150ms..155ms, 150ms..175ms, 150ms..200ms, 150ms..300ms]
    why:
      - With equal timeouts the tie that you just saw repeats in every term. No trial had a leader after 10 s.
      - The paper measured over 10 s without randomness, a median of 287 ms with 5 ms of it, and at worst 513 ms with 50 ms.
      - Narrow ranges are slower here. They depend on jitter and disk times, which the paper does not state.
  - title: Shorter timeouts
    say: A shorter timeout detects the crash sooner. A round trip still takes 15 ms.
    ask: Which setting elects a leader fastest, on average?
    options:
      - text: 12 to 24 ms
        why: So near the time of a round trip, candidates time out again before their votes arrive.
      - {text: 25 to 50 ms, shows: "Fastest: 25-50 ms"}
      - text: 150 to 300 ms
        why: Its elections rarely fail, but each begins after a long wait.
    then:
      election-timeouts: [12ms..24ms, 25ms..50ms, 50ms..100ms, 100ms..200ms, 150ms..300ms]
    why:
      - The best timeout is a few round trips long. The paper reached the limit only below 12 to 24 ms, with a mean of 35 ms.
      - It recommends 150 to 300 ms, to be safe from slow networks. Docker waits 10 to 20 seconds.
remember:
  - Randomness breaks the tie between candidates.
  - The range must be several times the time that a vote request takes.
next: [demo one-commit]
