scenario: 1
name: k8s-certificates-expire
about: >-
  Nobody upgrades the cluster for a year, so kubeadm's certificates expire. Pods keep running, but kubectl is rejected.
  After a renewal kubectl works again. The controllers act only once they are restarted, and have read the new ones.
cluster: {orchestrator: kubernetes, control-planes: 1, workers: 1}
steps:
  - {at: 10s, kubectl: create deployment web --image nginx}
  - {at: 20s, on: cp1, kubeadm: certs check-expiration, shows: 364d}
  - {at: 1m, skip: 366d}
  - {at: 366d1m, kubectl: get pods, refused: certificate has expired}
  - {at: 366d2m, on: cp1, kubeadm: certs renew all}
  - {at: 366d3m, kubectl: scale deployment web --replicas 2}
  - {at: 366d4m, explain: etcd, shows: the old certificate is still in use}
  - {at: 366d5m, id: restarted, kill: cp1, process: controller-manager, for: 1s}
  - {at: 366d5m, kill: cp1, process: scheduler, for: 1s}
expect:
  always:
    - {from: 15s, to: 366d5m, that: running(web) == 1}
  eventually:
    - {after: restarted, within: 1m, that: running(web) == 2}
