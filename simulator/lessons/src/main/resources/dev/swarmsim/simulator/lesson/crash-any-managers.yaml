lesson: 1
name: crash-any-managers
title: "Your choice: eight ways to crash three managers"
about: Try each set of managers, and find the rule.
cluster: {managers: 3, workers: 2}
setup:
  - wait: 5s
  - {on: m1, docker: service create --name web --replicas 4 --constraint node.role==worker nginx}
steps:
  - title: Pull the plugs
    say: m1 leads, m2 and m3 follow. Which managers lose power?
    choose:
      - {text: m1, do: {crash: m1}}
      - {text: m2, do: {crash: m2}}
      - {text: m3, do: {crash: m3}}
      - {text: m1 and m2, do: {crash: [m1, m2]}}
      - {text: m1 and m3, do: {crash: [m1, m3]}}
      - {text: m2 and m3, do: {crash: [m2, m3]}}
      - {text: All three, do: {crash: managers}}
      - {text: None}
    ask: Who leads a minute later?
    options:
      - {text: Still m1, if: leader == m1 and up(managers) >= 2, why: "m1 still reaches a majority, so there was no election."}
      - {text: Another manager, if: writable and leader != m1 and up(managers) == 2, why: "The two survivors are a majority, and elected ${leader}."}
      - {text: There is no leader, if: leader == none and up(managers) < 2, why: "It takes two managers to elect a leader, and two to keep one."}
    then:
      - wait: 60s
      - until: writable or up(managers) < 2
      - show: swarm
    why: The ${running(web)} containers on the workers were not interrupted.
  - title: Power everywhere
    ask: All machines have power again. What must an operator repair?
    options:
      - {text: Nothing, if: writable and running(web) == 4 and up(managers) == 3}
      - Crashed managers must join again
      - The service must be created again
    then:
      - restart: all
      - wait: 10s
      - until: writable and running(web) == 4
      - show: swarm
    why: Each manager has its log, its term and its vote on disk, and continues from there.
remember:
  - How many managers fail decides whether there is a quorum. Which ones fail decides only whether there is an election.
next: [demo four-managers, quorum 5]
