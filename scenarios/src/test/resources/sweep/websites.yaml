scenario: 1
name: websites
about: A user creates two websites, scales one and deletes the other.
cluster: {orchestrator: kubernetes, control-planes: 3, workers: 2}
files:
  definition.yaml: |
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: websites.example.com}
    spec:
      group: example.com
      scope: Namespaced
      names: {kind: Website, plural: websites, singular: website}
      versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              properties:
                spec: {type: object, properties: {replicas: {type: integer}}}
  blog.yaml: |
    apiVersion: example.com/v1
    kind: Website
    metadata: {name: blog}
    spec: {replicas: 1}
  shop.yaml: |
    apiVersion: example.com/v1
    kind: Website
    metadata: {name: shop}
    spec: {replicas: 1}
steps:
  - {at: 0s, kubectl: apply -f definition.yaml}
  - {at: 0s, kubectl: apply -f blog.yaml}
  - {at: 1m, kubectl: apply -f shop.yaml}
  - at: 1m
    kubectl: patch website blog --type merge -p '{"spec":{"replicas":2}}'
  - {at: 2m, kubectl: delete website shop}
