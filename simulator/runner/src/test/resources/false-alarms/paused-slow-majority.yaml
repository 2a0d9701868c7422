scenario: 1
name: paused-slow-majority
about: Slow links prevent an election, and then the majority is paused.
cluster: {orchestrator: kubernetes, control-planes: 3}
steps:
  - {at: 10s, delay: control-planes, by: 5s, for: 80s}
  - {at: 80s, pause: [cp1, cp2], for: 5s}
expect:
  always: [{from: 20s, to: 80s, that: leader == none}]
