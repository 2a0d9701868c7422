lesson: 1
name: lost-worker-in-both
title: A worker fails in both. Which recovers first?
about: The same crash in Swarm and in Kubernetes, side by side.
cluster: {orchestrator: kubernetes, managers: 1, workers: 3}
beside: swarm
files:
  impatient.yml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web}
    spec:
      replicas: 6
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec:
          containers: [{name: nginx, image: nginx}]
          tolerations:
            - key: node.kubernetes.io/unreachable
              operator: Exists
              effect: NoExecute
              tolerationSeconds: 10
layers: [visitors]
setup:
  - wait: 10s
  - {on: m1, docker: "service create --name web --replicas 6 -p 80:80 --constraint node.role==worker nginx"}
  - kubectl: create deployment web --image nginx --replicas 6 --save-config
  - kubectl: expose deployment web --port 80 --type NodePort
  - until: running(web) == 6
  - wait: 5s
steps:
  - title: A worker is lost
    say:
      - say: Here is a swarm, with six replicas of web on three workers.
        point: web
        in: swarm
        holds: running(web on w1) == 2
      - say: And here is Kubernetes, with the same. Each fault hits both at the same moment.
        point: web
        holds: running(web on w1) == 2
    ask: w1 loses power. Swarm has six containers again after about 20 seconds. And Kubernetes?
    options:
      - text: Sooner
        why: Kubernetes is patient on purpose. Most nodes that fall silent are back within minutes.
      - text: After about a minute
        why: After about a minute it has noticed. But it does not replace the pods yet.
      - {text: After about six minutes, if: running(web) == 6}
    task: Crash w1.
    do: {crash: w1}
    goal: not up(w1)
    then:
      - {until: running(web) == 6, in: swarm, takes: 12s..28s}
      - {until: running(web) == 6, takes: 5m..6m}
      - wait: 3s
      - kubectl: get pods -o wide
      - show: cluster
    stops:
      - when: not up(w1)
        say: Both have lost two containers, and both still send visitors there.
        point: visitors
      - when: node(w1) == down and running(web) == 6
        in: swarm
        say: Swarm has marked w1 as down, and has replaced its tasks. Kubernetes is two pods short, but has not noticed that yet.
        point: web
      - when: node(w1) == down and answers(80) == 3
        say: After 50 seconds without a report, Kubernetes marks w1 NotReady. Its pods get no more visitors, but they are not replaced.
        point: w1
      - when: running(web) == 6
        say: A pod tolerates a lost node for five minutes. Now the two on w1 are evicted, and new pods run on the other workers.
        point: w1
    why:
      - say: The site was whole again after a minute, but it ran on four pods for almost six. With a single replica, it would have been down for all that time.
        point: visitors
  - title: It returns
    say:
      - say: Kubernetes still lists the two old pods as Terminating. Only the kubelet of w1 can confirm that they have stopped.
        point: w1
    ask: w1 restarts. In which of the two does it get containers again?
    options:
      - text: In Swarm
        why: Swarm has six tasks, and does not stop one that works.
      - text: In Kubernetes
        why: Its old pods are deleted, and the replica set has six others.
      - {text: In neither, if: running(on w1) == 0}
    task: Restart w1.
    do: {restart: w1}
    goal: up(w1)
    then:
      - until: node(w1) == ready
      - wait: 30s
    why:
      - say: The kubelet has confirmed the end of the old pods. Kubernetes does not move pods for the sake of balance.
        point: w1
      - say: Nor does Swarm move tasks.
        point: w1
        in: swarm
        holds: running(on w1) == 0
  - title: Less patience
    say:
      - The five minutes are a toleration that each pod gets by default. This template sets 10 seconds.
    file: impatient.yml
    task: Apply the file.
    do: {kubectl: apply -f impatient.yml}
    goal: running(web on w1) > 0
    then:
      - wait: 30s
    why:
      - say: A new template needs new pods, so Kubernetes has replaced all six.
        point: web
        holds: running(web) == 6 and running(web on w2) > 0
  - title: The same crash again
    ask: w2 loses power. When does Kubernetes have six pods again?
    options:
      - text: After about 10 seconds
        why: The 10 seconds begin only when the node is marked NotReady.
      - {text: After about a minute, if: running(web) == 6}
      - text: After six minutes, as before
        why: Five of those minutes were the toleration.
    task: Crash w2.
    do: {crash: w2}
    goal: not up(w2)
    then:
      - {until: running(web) == 6, takes: 45s..80s}
      - wait: 3s
    stops:
      - when: node(w2) == down
        say: Noticing takes as long as before. That time is a setting of the controller manager, not of the pod.
        point: w2
    why:
      - say: It took ${waited}. The price is that a short break in the network now restarts these pods elsewhere.
        point: web
remember:
  - Swarm replaces a lost worker's tasks after about 20 seconds.
  - Kubernetes stops sending requests there after about 50 seconds, and replaces the pods five minutes later.
  - Run enough replicas to last that long, or shorten the toleration.
next: [demo lost-quorum-in-both]
