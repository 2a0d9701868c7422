lesson: 1
name: leader-election
title: "Three managers lose one: an election"
about: Managers lose their leader and vote for another.
cluster: {managers: 3}
setup:
  - wait: 10s
steps:
  - title: The leader is lost
    say: >-
      Of three managers, ${leader} is the leader. Every second it sends a heartbeat to the two followers.
      Leaderships are numbered; this one is term ${term}.
    ask: m1 loses power. What happens?
    options:
      - m2 takes over immediately, because it is next in line
      - {text: "Nothing for several seconds, then m2 and m3 hold an election", shows: [votes yes, won after]}
      - The swarm waits until an operator names a leader
    task: Crash the leader, m1.
    do: {crash: m1}
    goal: not up(m1)
    then:
      - until: writable
      - show: elections
      - show: swarm
    why: >-
      Followers only notice silence. Each waits a random time of about 10 to 20 seconds for a heartbeat, then starts a new term
      and asks for votes. After ${waited}, ${leader} had two of three.
  - title: Two of three
    ask: m1 is still down. Can you create a service?
    options:
      - {text: "Yes", if: running(web) == 2}
      - Only after m1 is removed from the swarm
      - No, every manager must store every change
    task: On ${leader}, create a service `web` with 2 replicas of nginx.
    do: {on: leader, docker: service create --quiet --name web --replicas 2 nginx}
    goal: running(web) == 2
    then: {on: leader, docker: "node ls --format 'table {{.Hostname}}\\t{{.ManagerStatus}}'"}
    why: A change is committed when a majority of the managers has it on disk. Two of three are a majority.
  - title: The old leader returns
    ask: m1 restarts. Who leads then?
    options:
      - m1 again
      - {text: The new leader; m1 follows, if: leaders == 1 and leader != m1}
      - Both
    task: Restart m1.
    do: {restart: m1}
    goal: up(m1)
    then:
      - wait: 15s
      - until: writable
      - show: swarm
    why: >-
      Every manager starts as a follower. ${leader} sends m1 the current term and the entries that it missed.
      With its old log m1 could not have won an election: voters reject a log that is older than their own.
  - title: A frozen leader
    say: >-
      Now ${leader} freezes, as a virtual machine does while it is moved. It is as silent as a dead one,
      so it is replaced. Then it continues where it stopped.
    ask: How many managers act as leader at that instant?
    options:
      - One; Raft never has two
      - {text: "Two, in different terms", shows: 2 managers act as leader}
      - Two, in the same term
    then:
      - pause: leader
      - until: writable
      - resume: managers
      - show: swarm
      - wait: 2s
      - show: swarm
    why: >-
      It does no harm. A majority is in the new term and rejects messages of the old one, so the old leader cannot commit.
      It steps down when it sees the new term: two seconds later only ${leader} leads.
remember:
  - An election takes 10 to 20 seconds, longer if the votes split. Containers keep running.
  - A term has at most one leader, because any two majorities share a manager, which votes once.
  - A leader steps down when it sees a newer term.
  - Committed changes survive an election. Uncommitted ones may be lost.
next: [demo quorum-loss, demo random-timeouts]
