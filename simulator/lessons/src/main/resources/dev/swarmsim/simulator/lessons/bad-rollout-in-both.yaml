lesson: 1
name: bad-rollout-in-both
title: A bad version in both. Which one stops it?
about: Roll out a version that crashes, in Swarm and in Kubernetes.
cluster: {orchestrator: kubernetes, managers: 1, workers: 2}
beside: swarm
images:
  shop:2: {exits: {after: 4s, code: 1}}
layers: [versions, visitors, operator]
setup:
  - wait: 10s
  - {on: m1, docker: "service create --name web --replicas 4 -p 80:80 --update-delay 5s --constraint node.role==worker shop:1"}
  - kubectl: create deployment web --image shop:1 --replicas 4
  - kubectl: expose deployment web --port 80 --type NodePort
  - until: running(web) == 4
  - wait: 5s
steps:
  - title: A version that crashes
    say:
      - say: Swarm runs four replicas of `shop:1`. An update replaces one at a time, and this service waits 5 seconds after each.
        point: web
        in: swarm
      - say: Kubernetes runs the same. Its rollout continues whenever a new pod is ready.
        point: web
    ask: "`shop:2` starts, and crashes after four seconds. Which of the two replaces all its good replicas?"
    options:
      - text: Swarm
        why: Swarm watches each new task, and by default pauses the update when one fails.
      - {text: Kubernetes, shows: "updated=4"}
      - text: Neither
        why: Without a readiness probe, a pod counts as ready as soon as its container starts.
    task: Update both to `shop:2`.
    do:
      - {on: m1, docker: "service update --detach --image shop:2 web"}
      - kubectl: set image deployment/web shop=shop:2
    then:
      - wait: 90s
      - {on: m1, docker: "service inspect web --format '{{.UpdateStatus.State}}'", shows: paused}
      - kubectl: get deployment web -o jsonpath=updated={.status.updatedReplicas}
      - kubectl: get pods
    stops:
      - when: answers(80) == 0
        say: Each new pod was ready for a moment, so Kubernetes has removed all old ones. Now the new ones crash.
        point: web
    why:
      - say: The kubelet restarts them, after longer and longer pauses. That is CrashLoopBackOff, and the site is down most of the time.
        point: visitors
      - say: Swarm has paused its update after the first failure, and the other replicas still have the good version.
        point: web
        in: swarm
        holds: running(web) >= 3
  - title: Going back
    ask: Does Kubernetes go back to `shop:1` by itself if you wait?
    options:
      - text: Yes, after its progress deadline
        why: The deadline only sets a condition on the deployment, for you or your pipeline to read.
      - {text: "No, you must ask for it", shows: [before=shop:2, after=shop:1]}
    task: Wait, and then roll both back.
    do:
      - wait: 1m
      - kubectl: get deployment web -o jsonpath=before={.spec.template.spec.containers[0].image}
      - {on: m1, docker: service rollback --detach web}
      - kubectl: rollout undo deployment/web
    then:
      - wait: 40s
      - kubectl: get deployment web -o jsonpath=after={.spec.template.spec.containers[0].image}
    why:
      - say: Kubernetes has kept the old replica set, and scales it up again. It has no automatic rollback.
        point: web
        holds: running(web) == 4
      - say: Swarm has one, if you deploy with `--update-failure-action rollback`.
        point: web
        in: swarm
        holds: running(web) == 4
  - title: A more careful rollout
    say:
      - say: With `minReadySeconds`, a new pod counts only after it has been ready for some time. Here it is 10 seconds.
        point: web
    ask: You roll out `shop:2` again. How many good pods does Kubernetes keep?
    options:
      - text: None
        why: No new pod lasts 10 seconds, so none ever counts.
      - {text: Three, shows: available=3}
      - text: All four
        why: By default a quarter of the pods may be unavailable, so one old pod goes immediately. `maxUnavailable` 0 would keep it.
    task: Set `minReadySeconds`, and update again.
    do:
      - kubectl: "patch deployment web -p '{\"spec\": {\"minReadySeconds\": 10}}'"
      - wait: 1s
      - kubectl: set image deployment/web shop=shop:2
    then:
      - wait: 60s
      - kubectl: get deployment web -o jsonpath=available={.status.availableReplicas}
      - kubectl: get replicasets
    why:
      - say: The rollout is stuck at its first step, which is what you want. Three good pods serve the visitors until you undo it.
        point: web
remember:
  - Swarm pauses an update when a new task fails. Kubernetes continues while new pods become ready.
  - A readiness probe and `minReadySeconds` tell Kubernetes what a good pod is.
  - Kubernetes never rolls back by itself. Use `kubectl rollout undo`.
next: [serve --orchestrator kubernetes]
