scenario: 1
name: late-append-after-a-restore
about: A leader's entries reach a restored manager only after a forced cluster has removed that leader.
cluster: {managers: 3}
steps:
  - {at: 10s, backup: m3}
  - {at: 12s, restore: m3}
  - {at: 14s, delay: m1, to: m3, by: 3s}
  - {at: 15s, on: m1, docker: node update --label-add a=1 m1}
  - {at: 16s, on: m2, docker: swarm init --force-new-cluster}
ends: 40s
