scenario: 1
name: k8s-story-one-node
about: >-
  All replicas of a site land on the one node that has room, and that node crashes. The site is down for six minutes. With
  anti-affinity, it survives the next crash. After Moonlight's "Outage post-mortem" of January 2019; there the pods' load
  caused the crash, which is a step here.
cluster: {orchestrator: kubernetes, control-planes: 1, workers: 3}
steps:
  - {at: 4s, kubectl: cordon w2 w3}
  - {at: 5s, kubectl: create deployment site --image nginx --replicas 3}
  - {at: 15s, kubectl: uncordon w2 w3}
  - {at: 20s, crash: w1, for: 7m}
  - {at: 2m, explain: site, shows: tolerationSeconds}
  - at: 8m
    kubectl: >-
      patch deployment site -p '{"spec": {"strategy": {"rollingUpdate": {"maxSurge": 0, "maxUnavailable": 1}},
      "template": {"spec": {"affinity": {"podAntiAffinity": {"requiredDuringSchedulingIgnoredDuringExecution":
      [{"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"app": "site"}}}]}}}}}}'
  - {at: 9m, crash: w1}
expect:
  always:
    - {from: 21s, to: 6m, that: "running(site) == 0"}
    - {from: 9m, to: 16m, that: "running(site) == 2"}
  at:
    - {time: 7m, that: "running(site) == 3"}
