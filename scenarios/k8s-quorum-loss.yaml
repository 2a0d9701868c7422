scenario: 1
name: k8s-quorum-loss
about: >-
  Two of three control planes lose power. Pods keep serving, but a write fails after 7 seconds and even a read
  after 60. When one returns, requests work again, and the controllers follow once they have their lease.
cluster: {orchestrator: kubernetes, control-planes: 3, workers: 3}
steps:
  - {at: 10s, kubectl: create deployment web --image nginx --replicas 3}
  - {at: 11s, kubectl: expose deployment web --port 80 --type NodePort}
  - {at: 30s, id: loss, crash: [cp2, cp3]}
  - {at: 35s, on: cp1, kubectl: create configmap note, refused: timed out}
  - {at: 35s, on: cp1, kubectl: get pods, exit: 1}
  - {at: 50s, explain: kubectl, shows: [etcd has no quorum, a read for 60 s]}
  - {at: 60s, on: w1, request: 80, times: 3}
  - {at: 100s, id: return, restart: cp2}
  - {at: 110s, on: cp1, kubectl: scale deployment web --replicas 4}
expect:
  always:
    - {from: 20s, to: 100s, that: "running(web) == 3 and answers(80 on w1) == 1"}
  never:
    - {from: 31s, to: 100s, that: writable}
  settles:
    - {after: return, within: 10s, that: writable}
    - {after: return, within: 40s, that: "running(web) == 4"}
