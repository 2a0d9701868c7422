apiVersion: v1
kind: pod
metadata: {name: p}
