lesson: 1
name: empty-selector
title: All pods run. Why does nothing answer?
about: A service whose selector matches no pod, and one that matches too many.
cluster: {orchestrator: kubernetes, managers: 1, workers: 2}
files:
  redis-service.yml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: redis
      labels:
        name: redis-service
        app: demo-voting-app
    spec:
      ports:
        - port: 6379
          targetPort: 6379
      selector:
        name: redis-pod
        app: demo-voting-app
  voting-service.yml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: voting
    spec:
      type: LoadBalancer
      ports:
        - {port: 80, targetPort: 80}
      selector:
        app: demo-voting-app
  voting-service-2.yml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: voting
    spec:
      type: LoadBalancer
      ports:
        - {port: 80, targetPort: 80}
      selector:
        name: voting-pod
        app: demo-voting-app
layers: [operator, networks]
setup:
  - wait: 5s
  - kubectl: run redis-pod --image redis --labels app=demo-voting-app
  - kubectl: run voting-pod --image nginx --labels app=demo-voting-app,name=voting-pod
  - until: running(redis-pod) == 1 and running(voting-pod) == 1
  - wait: 2s
steps:
  - title: A service for redis
    say:
      - say: The voting app has two pods. The one called redis-pod has one label, `app=demo-voting-app`.
        point: redis-pod
    file: redis-service.yml
    ask: You create this service. What happens?
    options:
      - text: It leads to redis-pod
        why: The selector asks for a label whose key is `name`. That is not the pod's own name.
      - text: Kubernetes rejects the file
        why: A selector that matches nothing is valid, since the pods may come later.
      - {text: "It is created, and leads nowhere", shows: [service/redis created, <unset>]}
    task: Create the service.
    do: {kubectl: apply -f redis-service.yml}
    then:
      - wait: 2s
      - kubectl: get endpointslices -l kubernetes.io/service-name=redis
      - kubectl: get pods --show-labels
    why:
      - say: A pod must have every label of the selector, and redis-pod lacks `name=redis-pod`. There is no error and no warning.
        point: service redis
  - title: What a client sees
    ask: The voting app connects to `redis`. What goes wrong?
    options:
      - text: The name is unknown
        why: The service exists, so it has a name and an address.
      - {text: The connection is refused, shows: Failed to connect}
      - text: It waits until a timeout
        why: A node rejects connections to a service without endpoints immediately.
    task: Connect from voting-pod.
    do: {kubectl: "exec voting-pod -- curl -sS redis:6379", exit: 7}
    why:
      - say: It looks as if redis were down, but the request never reaches its pod. So when a service fails, look at its endpoints first.
        point: service redis
  - title: The missing label
    ask: You add the label to the running pod. What else is needed?
    options:
      - {text: Nothing, shows: "6379    10.244."}
      - text: The pod must be restarted
        why: Labels belong to the object. The container does not know of them.
      - text: The service must be created again
        why: A controller watches all pods, and keeps the endpoints of each service up to date.
    task: Label redis-pod.
    do: {kubectl: label pod redis-pod name=redis-pod}
    then:
      - wait: 2s
      - kubectl: get endpointslices -l kubernetes.io/service-name=redis
    why:
      - say: The selector matches now, and the pod's address has become an endpoint.
        point: service redis
  - title: A selector that is too wide
    layers: [operator, networks, visitors]
    say:
      - say: The voting page needs a public service. Its selector has only `app=demo-voting-app`.
        point: voting-pod
    file: voting-service.yml
    ask: How many visitors get the page?
    options:
      - text: All
        why: redis-pod has that label too, and nothing listens on its port 80.
      - {text: About half, shows: "2"}
      - text: None
        why: voting-pod matches, and it serves those who are sent to it.
    task: Create the service.
    do: {kubectl: apply -f voting-service.yml}
    then:
      - wait: 6s
      - kubectl: get endpointslices -l kubernetes.io/service-name=voting
    why:
      - say: The selector matches both pods, and each connection goes to one of them at random.
        point: service voting
      - say: This is harder to find than an empty service, because trying again often works.
        point: visitors
  - title: The right selector
    layers: [operator, networks, visitors]
    say:
      - This file has a selector that only voting-pod matches.
    file: voting-service-2.yml
    task: Apply the corrected file.
    do: {kubectl: apply -f voting-service-2.yml}
    goal: answers(80) > 0
    then:
      - wait: 2s
    why:
      - say: One endpoint is left, and all visitors are served.
        point: visitors
        holds: answers(80) == 3
remember:
  - A selector matches labels, never names, and a pod needs all of its labels.
  - A selector that matches nothing is no error. `kubectl describe service` shows the endpoints.
  - A selector that matches too much sends some requests to the wrong pods.
next: [demo lost-worker-in-both]
