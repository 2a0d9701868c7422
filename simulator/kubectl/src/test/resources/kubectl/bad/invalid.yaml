apiVersion: v1
kind: Pod
metadata: {name: My_Pod}
spec: {containers: [{name: c}]}
