# Valid scenarios that together have every kind of mapping except steps, which SchemaTest takes from the catalogue.
scenario: 1
name: machines
cluster:
  managers: {count: 3, plugins: {volume: [ebs]}}
  nodes: {m2: {ip: 192.168.7.20}}
settings: {pre-vote: true}
network: {model: datagram}
disk: {sync: {exp: 1ms}}
clocks: {drift: 5ppm}
limits: {events: 100}
---
scenario: 1
name: containers
cluster: {managers: 1}
images:
  web:
    pull-fails: {until: 5s}
    exits: {after: 3s}
    memory: {grows: 2m}
    health: {fails: 0.5}
    logs: {line: hello}
workload: {from: 1s, to: 9m, rate: 5/s}
---
scenario: 1
name: expectations
cluster: {managers: 1}
steps:
  - {when: {that: writable}, crash: m1}
expect:
  always: [{that: writable}]
  at: [{time: 1s, that: writable}]
  eventually: [{within: 1s, that: writable}]
  settles: [{within: 1s, that: writable}]
  seen: [{time: 1s, that: writable}]
  sometimes: [{that: writable}]
  history: {linearizable: writes}
verdict: {breaks: history}
---
scenario: 1
name: random
cluster: {managers: 3}
swarm:
  during: 1s..9s
  from: [{again: {crash: leader}, times: 2..3, every: 1s..2s}]
  vary: {managers: 1..3, settings: {tick: 1s..2s}}
liveness: {heal: 1m, converge-within: 1m}
---
scenario: 1
name: exercise
about: Repair it.
cluster: {managers: 3}
steps: [{at: 0s, crash: [m2, m3]}]
exercise:
  title: Two down
  start: 1m
  goals:
    - {text: It takes writes, if: writable}
    - {text: m1 stays up, always: up(m1)}
    - {text: It is healthy, ends: healthy, except: [m3]}
    - {text: Nothing is lost, keeps: all}
    - {text: m1 leads, docker: node ls, shows: [Leader], lacks: [Pause]}
  stays: 1m
  hints: [Count the votes.]
  cause: Two are off.
  faults: [restart]
  gone: [m3]
  solution: [{on: m1, shell: restart m2}]
  answer: {by: A, hints: 1, until: 2m, lines: [{at: 70s, on: m1, shell: restart m2}]}
