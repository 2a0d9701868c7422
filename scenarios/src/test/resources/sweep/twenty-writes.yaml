scenario: 1
name: twenty-writes
about: Two websites (8 writes), two more (8 writes), and a new size for each (4 writes).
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
  docs.yaml: |
    apiVersion: example.com/v1
    kind: Website
    metadata: {name: docs}
    spec: {replicas: 1}
  wiki.yaml: |
    apiVersion: example.com/v1
    kind: Website
    metadata: {name: wiki}
    spec: {replicas: 1}
steps:
  - {at: 0s, kubectl: apply -f definition.yaml}
  - {at: 0s, kubectl: apply -f blog.yaml}
  - {at: 0s, kubectl: apply -f shop.yaml}
  - {at: 1m, kubectl: apply -f docs.yaml}
  - {at: 1m, kubectl: apply -f wiki.yaml}
  - at: 2m
    kubectl: patch website blog --type merge -p '{"spec":{"replicas":2}}'
  - at: 2m
    kubectl: patch website shop --type merge -p '{"spec":{"replicas":2}}'
  - at: 2m
    kubectl: patch website docs --type merge -p '{"spec":{"replicas":2}}'
  - at: 2m
    kubectl: patch website wiki --type merge -p '{"spec":{"replicas":2}}'
