scenario: 1
name: k8s-leader-lost
about: >-
  The control plane that leads etcd and the controllers loses power. Writes work again after about two
  seconds. New pods need longer: another controller manager waits until the old one's lease has expired.
cluster: {orchestrator: kubernetes, control-planes: 3, workers: 3}
steps:
  - {at: 10s, kubectl: create deployment web --image nginx --replicas 3}
  - {at: 30s, kill: leader, process: controller-manager}  # in case it runs on another machine
  - {at: 30s, id: loss, crash: leader}
  - {at: 35s, on: leader, kubectl: scale deployment web --replicas 5}
  - {at: 36s, explain: web, shows: no kube-controller-manager leads}
  - {at: 60s, on: leader, kubectl: get deployment web, shows: 5/5}
expect:
  always:
    - {from: 20s, to: 42s, that: "running(web) == 3"}
  settles:
    - {after: loss, within: 4s, that: writable}
    - {after: loss, within: 25s, that: "running(web) == 5"}
