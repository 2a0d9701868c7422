lesson: 1
name: bad-update
title: A bad rolling update
about: A new version crashes. The update's settings decide how much breaks.
cluster: {managers: 1, workers: 2}
images:
  shop:3: {exits: {after: 2s, code: 1}}
setup:
  - wait: 5s
  - {on: m1, docker: "service create --name web --replicas 4 --update-delay 5s shop:1"}
steps:
  - title: A good update
    say: web runs 4 replicas of `shop:1`, with an update delay of 5 seconds.
    ask: How does Swarm get to `shop:2`?
    options:
      - It stops all four, then starts four
      - {text: It replaces one task after another, shows: ["shop:1", "shop:2"]}
      - It swaps the image inside the running containers
    task: Update web to `shop:2`.
    do: {on: m1, docker: "service update --detach --image shop:2 web"}
    then:
      - wait: 9s
      - {on: m1, docker: "service ps web --filter desired-state=running --format '{{.Name}} {{.Image}}'"}
      - wait: 30s
    why: The list is from the middle of the update. Both versions serve requests then, so they must be compatible.
  - title: A bad update
    say: "`shop:3` starts, and crashes two seconds later. Which `--update-failure-action` do you deploy it with?"
    choose:
      - {text: "pause, the default", do: {on: m1, docker: "service update --detach --image shop:3 web"}}
      - {text: rollback, do: {on: m1, docker: "service update --detach --image shop:3 --update-failure-action rollback web"}}
      - {text: continue, do: {on: m1, docker: "service update --detach --image shop:3 --update-failure-action continue web"}}
    ask: How many of the four replicas have the bad version a minute later?
    options:
      - text: None
        shows: [state=rollback_completed, "web.1 shop:2", "web.2 shop:2", "web.3 shop:2", "web.4 shop:2"]
        why: The first failure made Swarm restore the previous definition of the service.
      - text: Some, but not all
        shows: [state=paused, "shop:2", "shop:3"]
        why: The update stopped at the first failure, but nothing is undone. The bad replica crashes and restarts until you act.
      - text: All four
        shows: ["web.1 shop:3", "web.2 shop:3", "web.3 shop:3", "web.4 shop:3"]
        why: Swarm ignored the failures and replaced every working container. It even reports the update as completed.
    then:
      - wait: 60s
      - {on: m1, docker: "service inspect web --format 'state={{.UpdateStatus.State}}'"}
      - {on: m1, docker: "service ps web --filter desired-state=running --filter desired-state=ready --format '{{.Name}} {{.Image}}'"}
  - title: Roll back by hand
    ask: What does `docker service rollback web` do now?
    options:
      - {text: "It returns to `shop:2`", shows: ["web shop:2 4/4", "rollback: "], why: The previous definition is rolled out like any update.}
      - It returns to `shop:1`
      - {text: It fails, shows: does not have a previous spec, why: The automatic rollback has used up the previous definition.}
    then:
      - {on: m1, docker: service rollback web, may-fail: true}
      - {on: m1, docker: "service ls --format '{{.Name}} {{.Image}} {{.Replicas}}'"}
    why: Swarm keeps one previous definition of a service, not a history.
remember:
  - By default a failed update pauses and leaves the broken tasks in place.
  - Set `--update-failure-action rollback`, and a delay that is longer than a bad version takes to fail.
next: [demo commit-to-swarm]
