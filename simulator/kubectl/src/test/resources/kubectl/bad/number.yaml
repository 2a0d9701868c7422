apiVersion: v1
kind: Pod
metadata: {name: p, labels: {version: 1}}
