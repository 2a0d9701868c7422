scenario: 1
name: kubernetes-campaign
about: >-
  Kubernetes under faults of machines, processes, links and disks, while people change its workloads. No check
  may fail, and once everything is healed, the cluster must converge.
seeds: 0..99999
cluster: {orchestrator: kubernetes, control-planes: 3, workers: 3}
files:
  base.yaml: |
    apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      replicas: 2
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec:
          containers: [{name: db, image: redis, volumeMounts: [{name: data, mountPath: /data}]}]
          # Short, so that evictions happen within a run.
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 5}]
      volumeClaimTemplates:
        - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: edge}
    spec:
      replicas: 2
      selector: {matchLabels: {app: edge}}
      template:
        metadata: {labels: {app: edge}}
        spec:
          containers: [{name: nginx, image: nginx, ports: [{containerPort: 80, hostPort: 8080}]}]
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 5}]
    ---
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: apart}
    spec:
      replicas: 2
      strategy: {rollingUpdate: {maxUnavailable: 1}}
      selector: {matchLabels: {app: apart}}
      template:
        metadata: {labels: {app: apart}}
        spec:
          containers: [{name: nginx, image: nginx, resources: {requests: {cpu: 10m}}}]
          affinity:
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: apart}}}
    ---
    apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: s0}
    spec: {minAvailable: 3, selector: {matchLabels: {app: s0}}}
    ---
    apiVersion: v1
    kind: PersistentVolume
    metadata: {name: disk}
    spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: disk}}
    ---
    apiVersion: v1
    kind: PersistentVolumeClaim
    metadata: {name: ledger}
    spec: {storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
    ---
    # Its two pods compete for one disk.
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: ledger}
    spec:
      replicas: 2
      selector: {matchLabels: {app: ledger}}
      template:
        metadata: {labels: {app: ledger}}
        spec:
          containers: [{name: ledger, image: redis, volumeMounts: [{name: data, mountPath: /data}]}]
          volumes: [{name: data, persistentVolumeClaim: {claimName: ledger}}]
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 5}]
  # Only some runs apply these, at any time.
  batch.yaml: |
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: agent}
    spec:
      selector: {matchLabels: {app: agent}}
      template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: agent, image: nginx}]}}
    ---
    apiVersion: batch/v1
    kind: CronJob
    metadata: {name: report}
    spec:
      schedule: "* * * * *"
      concurrencyPolicy: Forbid
      jobTemplate:
        spec:
          completions: 2
          template: {spec: {restartPolicy: Never, containers: [{name: report, image: alpine, command: [sleep, "3"]}]}}
    ---
    apiVersion: v1
    kind: ReplicationController
    metadata: {name: legacy}
    spec:
      replicas: 2
      template: {metadata: {labels: {app: legacy}}, spec: {containers: [{name: nginx, image: nginx}]}}
  policies.yaml: |
    apiVersion: v1
    kind: LimitRange
    metadata: {name: sizes}
    spec: {limits: [{type: Container, defaultRequest: {cpu: 10m}}]}
    ---
    apiVersion: networking.k8s.io/v1
    kind: NetworkPolicy
    metadata: {name: db}
    spec: {podSelector: {matchLabels: {app: db}}, ingress: [{from: [{podSelector: {matchLabels: {app: s0}}}]}]}
    ---
    apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: apart}
    spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: apart}, minReplicas: 2, maxReplicas: 3}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: RoleBinding
    metadata: {name: ada}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: edit}
    subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: ada}]
  webhook.yaml: |
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: guard}
    webhooks:
      - name: guard.example.com
        admissionReviewVersions: [v1]
        sideEffects: None
        clientConfig: {service: {namespace: default, name: s0, port: 80}}
        rules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE], resources: [deployments]}]
steps:
  - {at: 5s, kubectl: apply -f base.yaml, may-fail: true}
  - {at: 5s, kubectl: create deployment s0 --image nginx --replicas 4, may-fail: true}
  - {at: 6s, kubectl: expose deployment s0 --port 80 --type NodePort, may-fail: true}
  - {at: 12s, kubectl: set image deployment/s0 nginx=nginx:a, may-fail: true}
random:
  pick: 2..10
  from: [
    topple, crash, crash, crash-at, kill, pause, kill-process, kill-process, pause-process, pause-process, replace, slow,
    partition, isolate, isolate, ring, bridge, delay, clog, refuse, reset, firewall,
    full, disk-error, stall, slow-disk, die, hang, registry,
    # Long enough for a node to become NotReady.
    {crash: a-live-worker, for: 55s..95s}, {isolate: a-live-worker, for: 55s..95s}]
  during: 10s..110s
  for: log:1s..90s
  budget: none
  operations: 6..24
  may-be-untested: true
  commands:
    [create, create, scale, scale, update, update, expose, rm, drain, "scale statefulset db --replicas {1..3}",
     "delete pod db-{0..1} --wait=false", "delete pvc data-db-{0..2} --wait=false", "delete pv --all --wait=false",
     "apply -f {batch|policies|webhook}.yaml", "apply -f {batch|policies}.yaml", "rollout restart deployment/{apart|edge} --as ada",
     "scale deployment {apart|edge} --replicas {1..4}", drain]
  vary:
    control-planes: {any: [1, 3, 3, 3]}
    workers: 1..3
    settings: {any: [{}, {snapshot-every: log:20..500}]}
    network:
      any:
        - {delay: {min: 0.2ms, exp: 0.3ms}}
        - {delay: {min: 0.2ms, exp: 5ms}}
        - {delay: {min: 1ms, exp: 20ms}}
# A pull or a restart backs off for up to 5 minutes, after a lease and a watch have timed out.
liveness: {heal: 110s, core: all, converge-within: 8m, may-be-untested: true}
expect:
  sometimes: [election, leader-steps-down, snapshot-installed, manager-returns, node-down, node-returns, task-failed,
              task-rescheduled, update-completed, {that: "not writable"}]
limits: {events: 5000000}
