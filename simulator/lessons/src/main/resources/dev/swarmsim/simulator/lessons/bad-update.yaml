lesson: 1
name: bad-update
title: How much does a bad version break?
about: Update a service to a good version, and then to one that crashes.
cluster: {managers: 1, workers: 2}
images:
  shop:3: {exits: {after: 2s, code: 1}}
layers: [versions, visitors]
setup:
  - wait: 5s
  - {on: m1, docker: "service create --name web --replicas 4 -p 8080:80 --update-delay 5s shop:1"}
steps:
  - title: A good update
    say:
      - say: web runs 4 replicas of `shop:1`. From here on, a task's colour is its version.
        point: web
    ask: How does Swarm get to `shop:2`?
    options:
      - text: It stops all four, then starts four
        why: {say: Then the site would have been down. Three containers served the visitors all the time., point: visitors}
      - {text: It replaces one task after another, shows: ["shop:1", "shop:2"]}
      - text: It swaps the image inside the running containers
        why: A container never changes its image. A new version is always a new task.
    task: Update web to `shop:2`.
    do: {on: m1, docker: "service update --detach --image shop:2 web"}
    then:
      - wait: 9s
      - {on: m1, docker: "service ps web --filter desired-state=running --format '{{.Name}} {{.Image}}'"}
      - wait: 30s
    stops:
      - when: running(web) == 3
        say: Swarm has stopped one task. The other three serve the visitors.
        point: web
      - event: [command, reply]
        say: In the middle of the update, both versions serve requests. So they must be compatible.
        point: web
    why:
      - say: All four have the new version. Swarm waited 5 seconds after each, as this service asks.
        point: web
        holds: running(web) == 4
  - title: A bad update
    say:
      - say: "`shop:3` starts, and crashes two seconds later. Which `--update-failure-action` do you deploy it with?"
        point: web
    choose:
      - {text: "pause, the default", do: {on: m1, docker: "service update --detach --image shop:3 web"}}
      - {text: rollback, do: {on: m1, docker: "service update --detach --image shop:3 --update-failure-action rollback web"}}
      - {text: continue, do: {on: m1, docker: "service update --detach --image shop:3 --update-failure-action continue web"}}
    ask: How many of the four replicas have the bad version a minute later?
    options:
      - text: None
        shows: [state=rollback_completed, "web.1 shop:2", "web.2 shop:2", "web.3 shop:2", "web.4 shop:2"]
        why: {say: The first failure made Swarm restore the previous definition of the service., point: web}
        otherwise: Only `rollback` takes a bad version away again.
      - text: Some, but not all
        shows: [state=paused, "shop:2", "shop:3"]
        why: {say: "The update paused, but nothing is undone. The bad replica crashes and restarts until you act.", point: web}
        otherwise: Only `pause` leaves an update half done.
      - text: All four
        shows: ["web.1 shop:3", "web.2 shop:3", "web.3 shop:3", "web.4 shop:3"]
        why: {say: Swarm replaced every working container. It even reports the update as completed., point: visitors}
        otherwise: Only `continue` ignores the failures. The other two react to the first one.
    then:
      - wait: 60s
      - {on: m1, docker: "service inspect web --format 'state={{.UpdateStatus.State}}'"}
      - {on: m1, docker: "service ps web --filter desired-state=running --filter desired-state=ready --format '{{.Name}} {{.Image}}'"}
    stops:
      - when: running(web) == 3
        say: The update begins as before, with one task.
        point: web
      - when: running(web) == 4
        say: The first container of `shop:3` runs, and looks fine.
        point: web
      - when: running(web) == 3
        say: It has crashed. Now your choice decides.
        point: web
  - title: Roll back by hand
    layers: [versions, visitors, operator]
    ask: What does `docker service rollback web` do now?
    options:
      - text: It returns to `shop:2`
        shows: ["web shop:2 4/4", "rollback: "]
        why: {say: The previous definition was rolled out like any update., point: web}
        otherwise: The service is at `shop:2` already, and has nothing to return to.
      - text: It returns to `shop:1`
        why: That would be two definitions back.
      - text: It fails
        shows: does not have a previous spec
        why: {say: The automatic rollback has used up the previous definition., point: operator}
        otherwise: It would fail after an automatic rollback. Here the definition with `shop:2` was still stored.
    then:
      - {on: m1, docker: service rollback web, may-fail: true}
      - wait: 2s
      - {on: m1, docker: "service ls --format '{{.Name}} {{.Image}} {{.Replicas}}'"}
    stops:
      - event: reply
        say: The command has ended. Look at its result, and at the colours.
        point: operator
    why:
      - say: Swarm keeps one previous definition of a service, not a history.
        point: web
remember:
  - By default a failed update pauses and leaves the broken tasks in place.
  - Set `--update-failure-action rollback`, and a delay that is longer than a bad version takes to fail.
next: [demo commit-to-swarm]
