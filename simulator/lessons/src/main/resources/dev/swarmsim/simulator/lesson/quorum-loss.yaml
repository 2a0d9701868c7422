lesson: 1
name: quorum-loss
title: "Three managers lose two: no quorum"
about: Three managers lose their majority, and get it back.
cluster: {managers: 3, workers: 4}
setup:
  - wait: 5s
  - {on: m1, docker: service create --name web --replicas 6 --constraint node.role==worker nginx}
steps:
  - title: One manager is lost
    say: >-
      Each of three managers has a copy of the swarm's state, and ${leader} is their leader.
      The service web runs ${running(web)} containers on the workers.
    ask: m2 loses power. Can you still scale web to 8?
    options:
      - {text: "Yes", if: running(web) == 8}
      - Only after an election
      - No, not until m2 is back
    task: Crash m2.
    do: {crash: m2}
    goal: not up(m2)
    then:
      - until: node(m2) == down
      - {on: m1, docker: service scale web=8}
      - show: swarm
    why: >-
      A change is committed when a majority of all managers has it on disk. That majority is the quorum.
      m1 and m3 are two of three.
  - title: The second manager is lost
    say: Now m3 fails too. One second later we list the nodes on m1, and try to scale web to 10.
    ask: Which of the two commands works?
    options:
      - Both, because m1 is the leader
      - {text: "Only the list, and it is out of date", shows: [m3 Ready Reachable, Error]}
      - Neither
    task: Crash m3.
    do: {crash: m3}
    goal: not up(m3)
    then:
      - wait: 1s
      - {on: m1, docker: "node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}' --filter role=manager"}
      - {on: m1, docker: service scale web=10, exit: 1}
    why: >-
      m1 did not know yet that it was alone, and read the list from its own copy: m3 is "Ready".
      The change went into m1's log and waited in vain for a second manager. The error means "we don't know whether it happened",
      not "it didn't happen". Keep the 10 in mind.
  - title: No leader
    say: m1 has stepped down, because no majority replied to its heartbeats. We wait 40 seconds.
    ask: How many of the 8 containers run then?
    options:
      - None
      - Fewer and fewer, as the workers time out
      - {text: All 8, if: running(web) == 8 and leader == none}
    then:
      - wait: 40s
      - {on: m1, docker: node ls, refused: The swarm does not have a leader}
      - show: swarm
    why: >-
      Workers need no manager to keep containers running. m1 starts one election after another and gets only its own vote.
      Now even the list fails: without a leader, a manager cannot know how old its copy is.
  - title: A container exits
    ask: A container of web exits. Is it replaced?
    options:
      - Yes, its worker restarts it
      - Yes, m1 starts one on another worker
      - {text: "No", if: running(web) < 8}
    task: Kill the container of web.1.
    do: {die: web.1}
    goal: running(web) < 8
    then:
      - wait: 30s
      - show: swarm
    why: >-
      A replacement is a new task, a new task is a change, and a change needs a quorum.
      ${running(web)} of ${replicas(web)} containers run.
  - title: One manager returns
    say: web had 8 replicas. Scaling it to 10 ended with an error.
    ask: m3 gets its power back. How many containers will web have?
    options:
      - Still 7, until m2 is back too
      - {text: "8", if: running(web) == 8, why: "The new leader's log lacked the failed command, so it was discarded."}
      - text: "10"
        if: running(web) == 10
        why: >-
          The failed command happened after all. It was in m1's log, and m1 won the election, because it rejects a candidate with a shorter log.
          Had m2 and m3 elected a leader without m1, it would be gone.
    task: Restart m3.
    do: {restart: m3}
    goal: up(m3)
    then:
      - until: writable and running(web) == replicas(web)
      - show: swarm
    why: Two of three are a quorum again, and the swarm repaired itself in ${waited}.
remember:
  - The quorum is N/2, rounded down, + 1 of all N managers, dead ones included.
  - Without it nothing can be changed, and soon nothing can be listed.
  - Running containers keep running. Those that exit are not replaced.
  - A command that failed may still take effect. Look before you repeat it.
next: [demo crash-any-managers, demo force-new-cluster, quorum 4]
