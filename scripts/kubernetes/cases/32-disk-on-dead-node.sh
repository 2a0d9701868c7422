# lab: --workers 3
# Two workers die with disks attached. Each of three pods leaves its node in another way. Only the tolerations are short.
app() { cat <<Y
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: $2}
spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], csi: {driver: disk.example.com, volumeHandle: $2}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: $2}
spec: {storageClassName: "", volumeName: $2, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: $1
metadata: {name: $2}
spec:
  selector: {matchLabels: {app: $2}}
  template:
    metadata: {labels: {app: $2}}
    spec:
      nodeSelector: {$2: here}
      tolerations: [{key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 5}]
      containers: [{name: main, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}]
      volumes: [{name: data, persistentVolumeClaim: {claimName: $2}}]
Y
}
{ app Deployment evicted; app StatefulSet forced; app StatefulSet orphan; } | q apply -f - > /dev/null
look() {
  rows kubectl get pods -o 'custom-columns=APP:.metadata.labels.app,NODE:.spec.nodeName,PHASE:.status.phase,GRACE:.metadata.deletionGracePeriodSeconds'
  rows kubectl get volumeattachments
  rows kubectl get nodes -o 'go-template={{range $n := .items}}{{range .status.volumesAttached}}{{$n.metadata.name}} has {{.}}{{"\n"}}{{end}}{{range .status.volumesInUse}}{{$n.metadata.name}} uses {{.}}{{"\n"}}{{end}}{{end}}'
}
run kubectl label node w1 evicted=here forced=here
run kubectl label node w2 orphan=here
wait_for 60 ready 3
look
run kubectl label node w3 evicted=here forced=here orphan=here
fault crash w1
fault crash w2
wait_for 120 count 3 Terminating pods
run kubectl delete pod forced-0 --force --grace-period=0 --wait=false
run kubectl delete node w2 --wait=false
idle 345
note "Shortly before six minutes have passed, no disk has moved."
look
rows kubectl get events --field-selector reason=FailedAttachVolume -o "$EVENTS"
wait_for 40 ready 1 -l app=forced
note "The disk of the deleted node moves six minutes after its pod was collected, and not after the deletion."
run kubectl get pod orphan-0
wait_for 90 ready 1 -l app=orphan
note "A pod that is still Terminating keeps its disk."
look
run kubectl taint node w1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute
wait_for 45 ready 3
look
rows kubectl get events --field-selector reason=SuccessfulAttachVolume -o "$EVENTS"
fault start w1
wait_for 30 is node/w1 '{.status.volumesInUse}' ''
