# Valid lessons that together have every kind of mapping that a scenario lacks.
lesson: 1
name: steps
title: Steps
cluster: {managers: 1}
steps:
  - title: A step
    choose: [{text: One}, {text: Two}]
    ask: Which?
    options: [This, {text: That, if: writable}]
    task: Crash m1.
    do: {crash: m1}
    say: {say: A beat}
    stops: {say: A stop, event: fault, when: writable}
    score: {text: A point, if: writable}
---
lesson: 1
name: actions
title: Actions
cluster: {managers: 1}
files: {a.txt: text}
steps: {title: A step}
setup:
  - wait: 1s
  - until: writable
  - show: swarm
  - file: a.txt
  - election-timeouts: 150ms
  - commit-times: 3
  - {on: m1, edit: a.txt, below: a, add: b}
  - {on: m1, edit: a.txt, remove: a}
  - retry: {on: m1, docker: node ls}
