apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  labels: &labels {app: web}
  annotations:
    note: "A long sentence, which is folded when it is printed as YAML: it has more than eighty characters & <signs>."
    lines: "one\ntwo\n"
spec:
  replicas: 2
  selector: {matchLabels: *labels}
  template:
    metadata: {labels: *labels}
    spec:
      containers:
      - name: nginx
        image: nginx:1.27
        ports: [{containerPort: 80, name: http}, {containerPort: 443}]
        env:
        - {name: MODE, value: "yes"}
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: COLOUR, valueFrom: {configMapKeyRef: {name: settings, key: colour}}}
        envFrom: [{secretRef: {name: login}}]
        resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 128Mi}}
        readinessProbe: {httpGet: {path: /, port: 80}}
        livenessProbe: {tcpSocket: {port: http}}
        volumeMounts: [{name: scratch, mountPath: /tmp/scratch}, {name: settings, mountPath: /etc/app, readOnly: yes}]
      volumes:
      - {name: scratch, emptyDir: {}}
      - {name: settings, configMap: {name: settings, defaultMode: 0644}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
