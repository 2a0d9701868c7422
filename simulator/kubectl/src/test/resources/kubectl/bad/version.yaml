apiVersion: v1
kind: Deployment
metadata: {name: d}
