# lab: --workers 1
# The kinds that charts ship: defaults, validation and columns. Replication controllers and limit ranges. Other versions.
flow() { printf -- '---\n%s\n' "$1"; }  # kubectl takes a file that begins with a brace for JSON
cat > stored.yaml <<'Y'
---
{apiVersion: v1, kind: PodTemplate, metadata: {name: t, labels: {case: k}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}}
---
{apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: edge, labels: {case: k}},
 spec: {controller: example.com/edge, parameters: {apiGroup: example.com, kind: Edge, name: e}}}
---
{apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: fast, labels: {case: k}}, handler: fast}
---
{apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: disk.example.com, labels: {case: k}}, spec: {}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: few, labels: {case: k}},
 spec: {matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [toys]}]},
        validations: [{expression: "true"}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: toys, labels: {case: k}},
 webhooks: [{name: toys.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {namespace: default, name: toys}},
             rules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [toys]}]}]}
---
{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: db, labels: {case: k}},
 spec: {podSelector: {matchLabels: {app: db}}, egress: [{ports: [{port: 53}]}]}}
Y
run kubectl create -f stored.yaml
for kind in podtemplates ingressclasses runtimeclasses csidrivers validatingadmissionpolicies mutatingwebhookconfigurations networkpolicies; do
  run kubectl get "$kind" -l case=k
done
run kubectl get mutatingwebhookconfiguration toys -o 'jsonpath={.metadata.generation} {.webhooks}'
run kubectl get networkpolicy db -o 'jsonpath={.metadata.generation} {.spec}'
run kubectl get ingressclass edge -o 'jsonpath={.metadata.generation} {.spec}'
run kubectl get csidriver disk.example.com -o 'jsonpath={.spec}'

bad() { flow "$1" > bad.yaml; run kubectl create -f bad.yaml; }
R=rbac.authorization.k8s.io
bad "{apiVersion: $R/v1, kind: Role, metadata: {name: 'a:b'}, rules: [{resources: [pods]}, {verbs: [get], nonResourceURLs: [/x]}]}"
bad "{apiVersion: $R/v1, kind: ClusterRoleBinding, metadata: {name: b}, roleRef: {kind: Role, name: r}, subjects: [{kind: ServiceAccount, name: s}, {kind: user, name: u}]}"
bad '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {ingress: [{ports: [{port: 90, endPort: 80}], from: [{}, {ipBlock: {cidr: 10.0.0.0/8}, podSelector: {}}]}]}}'
bad '{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: p}, spec: {egress: [{to: [{ipBlock: {cidr: 10.0.0.0/16, except: [10.1.0.0/24]}}]}]}}'
bad '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: w}, webhooks: [{name: short, timeoutSeconds: 40, clientConfig: {}}]}'
bad '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: h}, spec: {minReplicas: 3, maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: x}}}'
bad '{apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: h}, spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: x}, metrics: [{type: Resource}]}}'
bad '{apiVersion: v1, kind: ReplicationController, metadata: {name: r}, spec: {selector: {a: c}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: nginx}]}}}}'
bad '{apiVersion: v1, kind: LimitRange, metadata: {name: l}, spec: {limits: [{type: Pod, min: {cpu: 2}, max: {cpu: 1}, default: {cpu: 1}}]}}'

note a replication controller
flow '{apiVersion: v1, kind: ReplicationController, metadata: {name: old}, spec: {replicas: 2, template: {metadata: {labels: {app: old}}, spec: {containers: [{name: c, image: nginx}]}}}}' > rc.yaml
run kubectl create -f rc.yaml
wait_for 60 is rc/old '{.status.readyReplicas}' 2
run kubectl get rc -o wide --show-labels
run kubectl get rc old -o 'jsonpath={.status}'
run kubectl scale rc old --replicas 3
wait_for 60 ready 3
run kubectl get rc old --subresource scale -o 'jsonpath={.spec} {.status}'

note an autoscaler in two versions
flow '{apiVersion: autoscaling/v1, kind: HorizontalPodAutoscaler, metadata: {name: none}, spec: {maxReplicas: 4, targetCPUUtilizationPercentage: 60, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: none}}}' > hpa.yaml
run kubectl create -f hpa.yaml
run kubectl get hpa none -o 'jsonpath={.spec}'
run kubectl patch hpa none --type merge -p '{"spec": {"behavior": {"scaleDown": {"stabilizationWindowSeconds": 30}}}}'
run kubectl patch hpa.v1.autoscaling none -p '{"spec": {"targetCPUUtilizationPercentage": 70}}'
run kubectl get hpa none -o 'jsonpath={.spec}'
wait_for 60 is hpa/none '{.status.conditions[0].reason}' FailedGetScale
run kubectl get hpa
run kubectl get hpa none -o 'jsonpath={.status.conditions[0].message}'
run kubectl delete rc old
wait_for 60 gone pods

note an event in two groups
flow '{apiVersion: events.k8s.io/v1, kind: Event, metadata: {name: seen}, eventTime: "2026-01-01T00:00:00.000000Z", type: Normal, reason: Seen, action: Look, note: hello,
  reportingController: example.com/eye, reportingInstance: eye-1, regarding: {kind: Pod, namespace: default, name: p}}' > event.yaml
run kubectl create -f event.yaml
run kubectl get event seen -o 'jsonpath={.message} {.involvedObject} {.reportingComponent}'
run kubectl get events.events.k8s.io --field-selector regarding.name=p -o 'jsonpath={.items[*].note}'

note a limit range
flow '{apiVersion: v1, kind: LimitRange, metadata: {name: sizes}, spec: {limits: [{type: Container, max: {cpu: 1}, min: {memory: 10Mi}, default: {memory: 100Mi}, maxLimitRequestRatio: {cpu: 4}},
  {type: Pod, max: {memory: 150Mi}}, {type: PersistentVolumeClaim, max: {storage: 1Gi}}]}}' > range.yaml
run kubectl create -f range.yaml
run kubectl get limitrange sizes -o 'jsonpath={.spec}'
idle 2
run kubectl run plain --image nginx -o 'jsonpath={.metadata.annotations} {.spec.containers[0].resources} {.status.qosClass}'
pod() { bad "{apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {containers: [$1]}}"; }
pod '{name: c, image: nginx, resources: {limits: {cpu: 2}, requests: {memory: 1Mi}}}'
pod '{name: c, image: nginx, resources: {requests: {cpu: 100m}}}'
pod '{name: c, image: nginx}, {name: d, image: nginx}'
pod '{name: c, image: nginx, resources: {requests: {memory: 120Mi}}}'
bad '{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: big}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}'

note server-side apply creates an object that names a version
flow '{apiVersion: v1, kind: ConfigMap, metadata: {name: first, resourceVersion: "1"}}' > map.yaml
run kubectl apply --server-side -f map.yaml
run kubectl apply --server-side -f map.yaml

note a webhook without a service
flow '{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: guard},
  webhooks: [{name: guard.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {namespace: default, name: guard, path: /check}},
  objectSelector: {matchLabels: {guarded: "yes"}}, rules: [{apiGroups: [""], apiVersions: [v1], operations: [UPDATE], resources: [configmaps]}]}]}' > guard.yaml
run kubectl create -f guard.yaml
idle 2
run kubectl label configmap first other=label
run kubectl label configmap first guarded=yes
run kubectl patch validatingwebhookconfiguration guard --type json -p '[{"op": "replace", "path": "/webhooks/0/failurePolicy", "value": "Ignore"}]'
idle 2
run kubectl label configmap first guarded=yes
