lesson: 1
name: more-managers
title: Do more managers make a swarm faster?
about: Time the same change with 1 to 9 managers, near and far.
cluster: {managers: 3, workers: 4}
network: {delay: {min: 1ms, exp: 2ms}}
layers: [quorum, raft, operator]
setup:
  - wait: 15s
steps:
  - title: Measure it
    say:
      - say: More workers run more containers. What do more managers do?
        point: [m1, m2, m3]
      - Apart from this swarm, we time the same change in swarms of 1, 3, 5, 7 and 9 managers.
    ask: Which swarm commits fastest?
    options:
      - {text: The one with 1 manager, shows: "Fastest: 1 manager."}
      - text: The one with 9, because they share the work
        why: Managers share no work. Each of them stores every change.
      - text: All are equally fast
        why: Nearly true from 3 to 9. But a single manager needs no network at all.
    then: {commit-times: [1, 3, 5, 7, 9], trials: 200}
    why:
      - The big step is from 1 to 3, which adds a round trip.
      - After that the time hardly grows, because the leader sends to all at once. Only the number of messages does.
      - On real machines each message also costs the leader processor time, which is not simulated.
  - title: Managers far away
    say:
      - say: The three managers share a data centre. The four workers are 50 ms away from it.
        point: [w1, w2, w3, w4]
    ask: We promote all four workers. Do these distant managers slow a change down?
    options:
      - text: No, the three near ones are enough
        why: {say: They were enough among three. Among seven they are a minority., point: quorum}
      - {text: "Yes, every commit needs one of them", shows: 4 of 7 copies}
      - text: Yes, every commit needs all of them
        why: A commit needs four of seven, so the three near ones and the fastest distant one.
    then:
      - {delay: workers, to: managers, by: 50ms}
      - {on: m1, docker: node update --label-add write=1 m1}
      - show: messages
      - {on: m1, docker: node promote w1 w2 w3 w4}
      - until: managers == 7
      - wait: 30s
      - {on: m1, docker: node update --label-add write=2 m1}
      - wait: 500ms
      - show: messages
    stops:
      - event: [command, commit]
        say: With three managers, one near follower is enough. This commit took a few milliseconds.
        point: m1
      - when: managers == 7
        say: Now there are seven managers, and the quorum is 4.
        point: quorum
      - event: [command, commit]
        say: This commit had to wait for a distant manager, so for a round trip of 100 ms.
        point: m1
    why:
      - say: Where the managers stand matters more than how many there are.
        point: [w1, w2, w3, w4]
remember:
  - Add managers for fault tolerance, and workers for capacity.
  - Docker recommends at most seven managers. That is advice about cost, not a limit.
next: [demo lost-worker]
