lesson: 1
name: more-managers
title: More managers, slower writes
about: What each additional manager costs.
cluster: {managers: 3, workers: 4}
network: {delay: {min: 1ms, exp: 2ms}}
setup:
  - wait: 15s
steps:
  - title: Measure it
    say: More workers run more containers. We time the same write in swarms of 1, 3, 5, 7 and 9 managers.
    ask: Which swarm commits fastest?
    options:
      - {text: The one with 1 manager, shows: "Fastest: 1 manager."}
      - The one with 9, because they share the work
      - All are equally fast
    then: {commit-times: [1, 3, 5, 7, 9], trials: 200}
    why: >-
      Managers do not share writes: each one stores all of them. The big step is from 1 to 3, which adds a round trip.
      After that the time grows little, because the leader sends in parallel, but the messages grow with every manager.
      On real machines each message also costs the leader processor time, which is not simulated.
  - title: Managers far away
    say: The three managers share a data centre. The four workers are 50 ms away. We time a write, promote all four, and time another.
    ask: Do the distant managers slow writes down?
    options:
      - No, the three near ones are enough
      - {text: "Yes, every commit needs one of them", shows: 4 of 7 copies}
      - Yes, every commit needs all of them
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
    why: The quorum grew from 2 to 4, so each commit now waits for a round trip of 100 ms.
remember:
  - Add managers for fault tolerance, and workers for capacity.
  - Docker recommends at most seven managers. That is advice about cost, not a limit.
next: [demo lost-worker]
