lesson: 1
name: one-task-missing
title: Why is one task always missing?
about: A service runs on all nodes but the newest. Find the cause.
cluster: {managers: 1, workers: 3, nodes: {w3: {platform: linux/arm64}}}
images:
  agent:1: {platforms: [linux/amd64]}
  agent:2: {platforms: [linux/amd64, linux/arm64]}
layers: []
setup:
  - {on: m1, docker: service create --quiet --name web --replicas 4 nginx}
  - {on: m1, docker: "service create --detach --name agent --mode global --no-resolve-image agent:1"}
  - wait: 40s
steps:
  - title: The complaint
    say:
      - say: The monitoring agent is a global service. Since w3 was added, `docker service ls` shows 3/4 for it.
        point: agent
      - say: Look around with commands such as `docker service ps --no-trunc agent`.
        point: w3
    ask: How far does the missing task get?
    options:
      - text: The scheduler finds no node for it
        why: It would then be Pending, with "no suitable node".
      - text: Its image cannot be pulled
        why: It would then be Rejected, with "No such image".
      - {text: "Its container starts, and exits", shows: non-zero exit (1)}
    then:
      - {on: m1, docker: 'service ps --no-trunc -f node=w3 --format "{{.Node}} {{.CurrentState}} {{.Error}}" agent'}
    why:
      - say: The state tells the stage. Pending is the scheduler, Rejected the preparation, and Failed the container.
        point: w3
      - say: web runs on w3, so the node as such works.
        point: web
        holds: running(web on w3) == 1
  - title: Name the cause
    say:
      - say: A container that has started has a log. Read it with `docker service logs agent`.
        point: agent
      - say: Then compare w3 with another node, with `docker node inspect --pretty`.
        point: [w2, w3]
    ask: What is different on w3?
    options:
      - {text: It has another kind of processor, shows: [exec format error, w3 aarch64]}
      - text: A configuration file is missing
        why: The program would say so. It has not run at all; the log line is from the container runtime.
      - text: It has too little memory
        why: All nodes have the same memory, and the exit code would be 137.
    then:
      - {on: m1, docker: service logs --tail 1 --raw agent}
      - {on: m1, docker: 'node inspect -f "{{.Description.Hostname}} {{.Description.Platform.Architecture}}" w2 w3'}
    why:
      - say: w3 is an ARM machine. agent:1 is built only for amd64, while nginx exists for both.
        point: w3
      - say: Swarm usually avoids such a node. But this service was created with `--no-resolve-image`.
        point: agent
  - title: The cure
    say:
      - say: The developers have built agent:2 for both processors.
        point: agent
    task: Update the service `agent` to the image `agent:2`.
    do: {on: m1, docker: "service update --detach --image agent:2 agent"}
    goal: running(agent) == 4
    then:
      - wait: 30s
      - {on: m1, docker: service ls}
    why:
      - say: Each node pulls the variant for its own processor.
        point: agent
        holds: running(agent) == 4
remember:
  - A task's state tells how far it got, and its log tells why it stopped.
  - "`exec format error` means that the image is built for another processor."
next: [run raspberry-pi-workers, demo keep-the-shop-up]
