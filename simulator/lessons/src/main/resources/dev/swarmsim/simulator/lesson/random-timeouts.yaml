lesson: 1
name: random-timeouts
title: Why election timeouts are random
about: Figure 16 of the Raft paper, repeated over a thousand seeds.
cluster: {managers: 5}
# A round trip with the receiver's disk write takes 15 ms on average: the paper's broadcast time.
network: {delay: 6.4ms..6.6ms}
disk: {sync: 2ms}
setup:
  - wait: 10s
steps:
  - title: One election
    say: >-
      A follower that receives no heartbeat for its election timeout votes for itself and asks for more votes.
      Each manager has one vote per term.
    ask: The leader of these five crashes. How many votes does its successor need?
    options:
      - More than any other candidate
      - {text: "3", shows: 3 needed}
      - All 4
    task: Crash the leader, m1.
    do: {crash: m1}
    goal: not up(m1)
    then:
      - until: writable
      - show: elections
    why: ${leader} won because its request arrived before its voters had timed out and voted for themselves.
  - title: Equal timeouts
    say: >-
      Now the experiment of the Raft paper (Ongaro and Ousterhout, 2014, figure 16): five members, 15 ms for a round trip,
      two followers with logs too short to win. We crash the leader 1000 times for each setting.
    ask: Which timeout leaves the group without a leader for longest?
    options:
      - {text: Exactly 150 ms for all, shows: "Slowest: 150-150 ms"}
      - Random from 150 to 155 ms
      - Random from 150 to 300 ms
    then:
      election-timeouts: [150ms, 150ms..151ms, 150ms..155ms, 150ms..175ms, 150ms..200ms, 150ms..300ms]
    why: >-
      With equal timeouts all four become candidates together. Each has its own vote and no other, and one timeout later the votes split again.
      The paper measured over 10 s without randomness, a median of 287 ms with 5 ms of it, and at worst 513 ms with 50 ms.
      The shape is the same here, but narrow ranges are slower: they depend on jitter and disk times, which the paper does not state.
  - title: Shorter timeouts
    say: A shorter timeout detects the crash sooner. A round trip still takes 15 ms.
    ask: Which setting elects a leader fastest, on average?
    options:
      - 12 to 24 ms
      - {text: 25 to 50 ms, shows: "Fastest: 25-50 ms"}
      - 150 to 300 ms
    then:
      election-timeouts: [12ms..24ms, 25ms..50ms, 50ms..100ms, 100ms..200ms, 150ms..300ms]
    why: >-
      Near the round-trip time, candidates time out before their votes arrive. The paper reached that limit only below 12 to 24 ms,
      where it measured a mean of 35 ms. It recommends 150 to 300 ms; Docker waits 10 to 20 seconds.
remember:
  - Randomness breaks the tie between candidates.
  - The range must be several times the time that a vote request takes.
next: [demo one-commit]
