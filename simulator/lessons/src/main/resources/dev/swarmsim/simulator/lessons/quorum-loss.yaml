lesson: 1
name: quorum-loss
title: Three managers lose two. What still works?
about: A website, its visitors, and an operator who wants to change it.
cluster: {managers: 3, workers: 4}
layers: [quorum, visitors, operator, log]
setup:
  - wait: 5s
  - {on: m1, docker: "service create --name web --replicas 6 -p 8080:80 --constraint node.role==worker nginx"}
steps:
  - title: One manager is lost
    layers: [quorum, visitors]
    say:
      - say: Visitors use the website web. It runs in ${running(web)} containers on the workers.
        point: visitors
        holds: answers(8080) == 7
      - say: Three managers each have a copy of the swarm's state. ${leader} is their leader.
        point: [m1, m2, m3]
    ask: m2 loses power. Can you still scale web to 8 containers?
    options:
      - {text: "Yes", if: running(web) == 8}
      - text: Only after an election
        why: {say: "m2 was a follower. The leader is still there, so nobody had to vote.", point: leader}
      - text: No, not until m2 is back
        why: {say: "A change needs most of the managers, not all of them.", point: quorum}
    task: Crash m2.
    do: {crash: m2}
    goal: not up(m2)
    then:
      - until: node(m2) == down
      - {on: m1, docker: service scale web=8}
      - show: swarm
    stops:
      - when: not up(m2)
        say: m2 is off. Two of the three managers are left.
        point: m2
      - event: [command, commit]
        say: You ask for 8. m1 and m3 both store the change, so it is committed.
        point: operator
        layers: [quorum, visitors, operator]
    why:
      - say: A change needs more than half of the managers, here 2 of 3. That majority is the quorum.
        point: quorum
  - title: The second manager is lost
    say:
      - say: Each manager keeps the changes in a log. The logs of m1 and m3 are equal.
        point: log
    ask: m3 loses power too. A second later, you ask m1 to scale web to 10. What happens?
    options:
      - text: It works, because m1 is the leader
        why: {say: "A leader cannot decide alone. It needs a quorum for every single change.", point: quorum}
      - text: m1 rejects it immediately
        why: {say: "m1 did not know yet that it was alone. It even listed m3 as Ready.", point: m1}
      - {text: "m1 tries, and later the command fails", shows: [m3 Ready Reachable, Error]}
    task: Crash m3.
    do: {crash: m3}
    goal: not up(m3)
    then:
      - wait: 1s
      - {on: m1, docker: "node ls --format '{{.Hostname}} {{.Status}} {{.ManagerStatus}}' --filter role=manager"}
      - {on: m1, docker: service scale web=10, exit: 1}
    stops:
      - when: not up(m3)
        say: One manager is up, and two are needed. The quorum is lost.
        point: quorum
      - event: [command, command, append]
        say: You ask for 10. m1 writes that into its log, and waits for a second manager.
        point: log
      - event: reply
        say: No second manager replied. m1 has stepped down, and your command has failed.
        point: operator
    why:
      - say: The entry is still in m1's log, but it is not committed. Keep the 10 in mind.
        point: log
        holds: replicas(web) == 8
  - title: A minute without a leader
    layers: [quorum, visitors, operator]
    say:
      - say: m1 is no longer the leader. It will start one election after another, and get only its own vote.
        point: m1
    ask: What do the visitors get a minute from now?
    options:
      - text: Errors, because the containers stop
        why: {say: "Nobody tells the workers to stop anything, so they do not.", point: web}
      - {text: "The website, as before", if: running(web) == 8 and answers(8080) == 5 and leader == none}
      - text: More and more errors, as the workers time out
        why: {say: A worker keeps its containers for as long as it has no new orders., point: web}
    then:
      - wait: 60s
      - {on: m1, docker: node ls, refused: The swarm does not have a leader}
      - wait: 1s
      - show: swarm
    stops:
      - event: reply
        say: By now you cannot even list the nodes. Without a leader, m1 cannot know how old its copy is.
        point: operator
    why:
      - say: And yet every visitor is served. The site stays up, but you cannot change it.
        point: [visitors, operator]
        holds: answers(8080) == 5
  - title: A container exits
    layers: [quorum, visitors, operator]
    ask: A container of web exits. Is it replaced?
    options:
      - {text: "No", if: running(web) < 8}
      - text: Yes, its worker restarts it
        why: Swarm never restarts a task's container. It creates a new task, and only a leader can do that.
      - text: Yes, m1 starts one on another worker
        why: {say: "m1 is no longer the leader, and alone it cannot commit a new task.", point: m1}
    task: Kill the container of web.1.
    do: {die: web.1}
    goal: running(web) < 8
    then:
      - wait: 30s
      - show: swarm
    stops:
      - when: running(web) < 8
        say: web.1 has exited. With a quorum, a new task would start in about five seconds.
        point: web.1
    why:
      - say: ${running(web)} of ${replicas(web)} run. A replacement is a change, and a change needs a quorum.
        point: web
      - say: The managers' own count is still 8. To record that a container has exited is a change too.
        point: web
  - title: One manager returns
    say:
      - say: web has ${replicas(web)} replicas. Your command to scale it to 10 ended with an error.
        point: web
    ask: m3 gets its power back. How many containers will web have?
    options:
      - text: Still 7, until m2 is back too
        why: {say: m1 and m3 are two of three. That is a quorum without m2., point: quorum}
      - text: "8"
        if: running(web) == 8
        otherwise: {say: "An error means \"unknown\", not \"it did not happen\". The 10 was still in m1's log.", point: log}
      - text: "10"
        if: running(web) == 10
        why:
          - say: The failed command happened after all, and web has 10 containers.
            point: web
          - say: Had m2 and m3 elected a leader without m1, the entry would have been discarded.
            point: log
        otherwise: {say: "The new leader's log lacked the failed command, so it was discarded.", point: log}
    task: Restart m3.
    do: {restart: m3}
    goal: up(m3)
    then:
      - until: writable and running(web) == replicas(web)
      - wait: 2s
      - show: swarm
    stops:
      - when: up(m3)
        say: Two of three are up. That is a quorum, so they can elect a leader.
        point: quorum
      - event: elected
        say: ${who} wins, because its log is the longer one. Now it sends m3 the entries that m3 lacks.
        point: who
      - event: commit
        say: Two managers have those entries now, so they are committed. They are still amber in the log of m3, which learns that from the next message.
        point: log
    why:
      - say: With the quorum back, the swarm repaired itself in ${waited}.
        point: quorum
remember:
  - The quorum is more than half of all managers, dead ones included.
  - Without it the site stays up, but nothing can be changed, and soon nothing can be listed.
  - Containers that exit are not replaced until the quorum is back.
  - A command that failed may still take effect. Look before you repeat it.
next: [demo crash-any-managers, demo force-new-cluster, quorum 4]
