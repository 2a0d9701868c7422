lesson: 1
name: crash-any-managers
title: Does it matter which managers fail?
about: Try each of the eight ways to crash three managers, and find the rule.
cluster: {managers: 3, workers: 2}
layers: [quorum, raft, visitors]
setup:
  - wait: 5s
  - {on: m1, docker: "service create --name web --replicas 4 -p 8080:80 --constraint node.role==worker nginx"}
steps:
  - title: Pull the plugs
    say:
      - say: m1 leads, and m2 and m3 follow. Which of them lose power?
        point: [m1, m2, m3]
    choose:
      - text: m1
        do: {crash: m1}
        stops: {event: candidate, say: "${who} has missed the heartbeats, and asks for votes.", point: who}
      - text: m2
        do: {crash: m2}
        stops: {event: fault, say: A follower is off. m1 still gets replies from m3., point: who}
      - text: m3
        do: {crash: m3}
        stops: {event: fault, say: A follower is off. m1 still gets replies from m2., point: who}
      - text: m1 and m2
        do: {crash: [m1, m2]}
        stops: {event: candidate, say: "m3 asks for votes, but there is nobody to reply.", point: who}
      - text: m1 and m3
        do: {crash: [m1, m3]}
        stops: {event: candidate, say: "m2 asks for votes, but there is nobody to reply.", point: who}
      - text: m2 and m3
        do: {crash: [m2, m3]}
        stops: {event: step-down, say: "No follower has replied for some seconds, so m1 steps down.", point: who}
      - text: All three
        do: {crash: managers}
        stops: {event: fault, say: No manager is left. Watch the visitors., point: visitors}
      - text: None
    ask: Who leads a minute later?
    options:
      - text: Still m1
        if: leader == m1 and up(managers) >= 2
        why: {say: "m1 still reaches a majority, so there was no election.", point: m1}
        otherwise: {say: m1 stays the leader only while it runs and reaches one more manager., point: m1}
      - text: Another manager
        if: writable and leader != m1 and up(managers) == 2
        why: {say: "The two survivors are a majority, and they elected ${leader}.", point: leader}
        otherwise: {say: "That happens only if m1 is gone, and both others are there to vote.", point: quorum}
      - text: Nobody
        if: leader == none and up(managers) < 2
        why: {say: "It takes two managers to elect a leader, and two to keep one.", point: quorum}
        otherwise: {say: "${up(managers)} of 3 managers are up, and that is enough for a leader.", point: quorum}
    then:
      - wait: 60s
      - until: writable or up(managers) < 2
      - show: swarm
    why:
      - say: The visitors noticed nothing. The ${running(web)} containers on the workers were not interrupted.
        point: visitors
        holds: answers(8080) == up(managers) + 2
  - title: Power everywhere
    ask: All machines have power again. What must an operator repair?
    options:
      - {text: Nothing, if: writable and running(web) == 4 and up(managers) == 3}
      - text: Crashed managers must join again
        why: A crash does not end a membership. They counted as managers all the time.
      - text: The service must be created again
        why: The service is in the log on each manager's disk.
    then:
      - restart: all
      - wait: 10s
      - until: writable and running(web) == 4
      - show: swarm
    stops:
      - when: up(managers) == 3
        say: All three managers are up.
        point: quorum
    why:
      - say: Each manager has its log, its term and its vote on disk, and continues from there.
        point: [m1, m2, m3]
remember:
  - How many managers fail decides whether there is a quorum. Which ones fail decides only whether there is an election.
next: [demo four-managers, quorum 5]
