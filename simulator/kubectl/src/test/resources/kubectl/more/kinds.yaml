apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: small}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: few, namespace: small}, spec: {hard: {pods: "3", requests.cpu: "2"}}}
- apiVersion: v1
  kind: LimitRange
  metadata: {name: modest, namespace: small}
  spec: {limits: [{type: Container, default: {cpu: 500m}, min: {cpu: 10m}}]}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: big}
  spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce, ReadOnlyMany], storageClassName: manual, hostPath: {path: /big}}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: little}
  spec:
    capacity: {storage: 500Mi}
    accessModes: [ReadWriteOnce]
    storageClassName: local
    local: {path: /little}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [w1, w2]}]}]}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data, namespace: small}
  spec: {accessModes: [ReadWriteOnce], storageClassName: manual, resources: {requests: {storage: 1Gi}}}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: once, namespace: small}
  spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: [echo, hi]}]}}}
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: yearly, namespace: small}
  spec:
    schedule: 0 0 5 5 *
    jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}}}
- apiVersion: v1
  kind: ReplicationController
  metadata: {name: old, namespace: small}
  spec: {selector: {app: old}, template: {metadata: {labels: {app: old}}, spec: {containers: [{name: c, image: nginx}]}}}
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata: {name: front}
  spec:
    tls: [{hosts: [shop.example], secretName: login}]
    rules:
    - host: shop.example
      http:
        paths:
        - {path: /, pathType: Prefix, backend: {service: {name: web, port: {number: 80}}}}
        - {path: /api, pathType: Prefix, backend: {service: {name: nope, port: {name: http}}}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: reader}
  rules:
  - {apiGroups: [""], resources: [pods, pods/log], verbs: [get, list]}
  - {apiGroups: [apps], resources: [deployments/scale], resourceNames: [web], verbs: [update]}
  - {apiGroups: [""], resources: [secrets, configmaps], verbs: [get]}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: readers}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
  subjects: [{kind: User, name: ada}, {kind: ServiceAccount, name: default, namespace: default}]
- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {minAvailable: 1, selector: {matchLabels: {app: web}}}}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: old, namespace: small}
  spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: v1, kind: ReplicationController, name: old}, behavior: {scaleDown: {stabilizationWindowSeconds: 60}}}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: widgets.example.com}
  spec:
    group: example.com
    scope: Namespaced
    names: {kind: Widget, plural: widgets}
    versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
