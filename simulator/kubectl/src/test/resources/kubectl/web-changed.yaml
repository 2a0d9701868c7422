apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web, team: red}}
spec:
  replicas: 3
  strategy: {type: Recreate}
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: side, image: redis}
      - name: nginx
        image: nginx:1.28
        ports: [{containerPort: 80, name: http}]
        env: [{name: NEW, value: "1"}, {name: MODE, value: "no"}]
      volumes: [{name: scratch, hostPath: {path: /tmp}}]
