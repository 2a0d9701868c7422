apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {colour: red, a10: "10", a9: "0644", empty: "", app.conf: "listen 80\nworkers 4\n"}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {user: ann}
---
apiVersion: v1
kind: Pod
metadata: {name: talker, labels: {app: talker}}
spec:
  initContainers: [{name: first, image: busybox, command: [echo, ready]}]
  containers: [{name: main, image: busybox, command: [sh, -c, "echo one; echo two; sleep 99999"]}]
---
apiVersion: v1
kind: Pod
metadata: {name: huge}
spec: {nodeSelector: {disk: ssd}, containers: [{name: c, image: nginx}]}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template: {metadata: {labels: {app: agent}}, spec: {containers: [{name: agent, image: "nginx:1.26"}]}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: "redis:7"}]}}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
