apiVersion: v1
kind: Pod
metadata: {name: pinned, namespace: default}
spec: {nodeName: cp3, containers: [{name: c, image: nginx}]}
