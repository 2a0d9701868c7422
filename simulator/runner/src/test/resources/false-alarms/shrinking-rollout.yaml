scenario: 1
name: shrinking-rollout
about: A deployment shrinks during a rollout, before its new set has reported that.
cluster: {orchestrator: kubernetes, control-planes: 1, workers: 2}
steps:
  - {at: 5s, kubectl: create deployment web --image nginx --replicas 12}
  - {at: 20s, kubectl: "patch deployment web -p '{\"spec\": {\"minReadySeconds\": 10, \"strategy\": {\"rollingUpdate\": {\"maxSurge\": 1, \"maxUnavailable\": 0}}}}'"}
  - {at: 40s, kubectl: set image deployment/web nginx=nginx:2}
  - {at: 130s, kubectl: rollout pause deployment/web}
  - {at: 150s, kubectl: "patch deployment web -p '{\"spec\": {\"paused\": false, \"replicas\": 11}}'"}
ends: 4m
