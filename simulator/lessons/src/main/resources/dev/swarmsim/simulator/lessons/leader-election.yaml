lesson: 1
name: leader-election
title: Three managers lose their leader. Who takes over?
about: Crash the leader, bring it back, and freeze its successor.
cluster: {managers: 3}
layers: [quorum, raft]
setup:
  - wait: 10s
steps:
  - title: The leader is lost
    say:
      - say: ${leader} is the leader. Every second it sends the others a heartbeat, to say that it is there.
        point: leader
      - say: The other two are followers. Each has a timer, which every heartbeat resets.
        point: [m2, m3]
      - say: Each election has a number, its term. A new swarm starts in term 1, and ${leader} has won term ${term}.
        point: leader
    ask: m1 loses power. What happens?
    options:
      - text: m2 takes over immediately, because it is next in line
        why: There is no line, and no message says that m1 is gone. The followers only notice silence.
      - {text: "Nothing for several seconds, then m2 and m3 vote", shows: [votes yes, won after]}
      - text: The swarm waits until an operator names a leader
        why: Nobody typed a command. The managers chose by themselves.
    task: Crash the leader, m1.
    do: {crash: m1}
    goal: not up(m1)
    then:
      - until: writable
      - show: elections
      - show: swarm
    stops:
      - when: not up(m1)
        say: No more heartbeats. The timers run on, each for a random time of about 10 to 20 seconds.
        point: [m2, m3]
      - event: candidate
        say: The timer of ${who} ran out first. It starts term ${term}, votes for itself, and asks for votes.
        point: who
      - event: vote
        say: ${who} grants its vote. A manager has one vote in each term.
        point: who
    why:
      - say: Two votes of three are a majority. ${leader} leads, after ${waited} without a leader.
        point: leader
  - title: Two of three
    layers: [quorum, operator, log]
    ask: m1 is still down. Can you create a service?
    options:
      - {text: "Yes", if: running(web) == 2}
      - text: Only after m1 is removed from the swarm
        why: m1 still counts as one of three, but two of three are enough.
      - text: No, every manager must store every change
        why: Then any one failure would stop the swarm, and three managers would be worse than one.
    task: On ${leader}, create a service `web` with 2 replicas of nginx.
    do: {on: leader, docker: service create --quiet --name web --replicas 2 nginx}
    goal: running(web) == 2
    then: {on: leader, docker: "node ls --format 'table {{.Hostname}}\\t{{.ManagerStatus}}'"}
    stops:
      - when: replicas(web) == 2
        say: Both running managers have the change in their logs, so it is committed.
        point: log
    why:
      - say: m1 has missed all of this. Its log is now shorter than the others.
        point: log
  - title: The old leader returns
    layers: [quorum, raft, log]
    ask: m1 restarts. Who leads then?
    options:
      - text: m1 again
        why: Leadership is not kept on disk. Every manager starts as a follower.
      - text: Both
        why: m1 starts as a follower, and the first message tells it of the newer term.
      - {text: The new leader; m1 follows, if: leaders == 1 and leader != m1}
    task: Restart m1.
    do: {restart: m1}
    goal: up(m1)
    then:
      - wait: 15s
      - until: writable
      - show: swarm
    stops:
      - when: up(m1)
        say: m1 is back, with its old term and its old log.
        point: m1
    why:
      - say: ${leader} has sent m1 the entries that it missed. All three logs are equal again.
        point: log
      - say: With its old log, m1 could not have won an election. Voters reject a log that is older than theirs.
        point: m1
  - title: A frozen leader
    say:
      - say: Now ${leader} freezes and loses its network, as a virtual machine does while it is moved. Later it continues.
        point: leader
    ask: How many managers act as leader at the instant when it continues?
    options:
      - text: One; Raft never has two
        why: Raft allows only one leader in each term. A leader of an older term may not know yet that it is over.
      - {text: "Two, in different terms", shows: 2 managers act as leader}
      - text: Two, in the same term
        why: That cannot happen. Each would need a majority of that term's votes, and a manager votes once.
    then:
      - isolate: leader
      - pause: leader
      - until: writable
      - wait: 1s
      - resume: managers
      - show: swarm
      - wait: 200ms
      - heal: all
      - wait: 5s
      - until: writable and leaders == 1
      - show: swarm
    stops:
      - event: elected
        say: A frozen leader is as silent as a dead one, so ${who} has been elected for term ${term}.
        point: who
      - event: fault
        when: leaders == 2
        say: The old leader continues, and no message has reached it yet. Now two managers act as leader.
        point: [m1, m2, m3]
      - event: step-down
        say: ${who} has seen the newer term, and steps down.
        point: who
    why:
      - say: It did no harm. A majority was in the new term, so the old leader could not have committed anything.
        point: leader
remember:
  - An election takes 10 to 20 seconds, longer if the votes split. Containers keep running.
  - A term has at most one leader, because any two majorities share a manager, which votes once.
  - A leader steps down when it sees a newer term.
  - Committed changes survive an election. Uncommitted ones may be lost.
next: [demo quorum-loss, demo random-timeouts]
