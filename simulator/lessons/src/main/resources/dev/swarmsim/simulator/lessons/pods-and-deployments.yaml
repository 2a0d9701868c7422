lesson: 1
name: pods-and-deployments
title: What brings a pod back?
about: Create a pod, a deployment and a service from files, and delete some of them.
cluster: {orchestrator: kubernetes, managers: 1, workers: 2}
files:
  pod-def.yml: |
    apiVersion: v1
    kind: Pod
    metadata:
      name: my-nginx
    spec:
      containers:
        - name: nginx
          image: nginx
          ports:
            - containerPort: 80
  deployment-def.yml: |
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: web
    spec:
      replicas: 3
      selector:
        matchLabels: {app: web}
      template:
        metadata:
          labels: {app: web}
        spec:
          containers:
            - {name: nginx, image: nginx}
  service-def.yml: |
    apiVersion: v1
    kind: Service
    metadata:
      name: web
    spec:
      type: LoadBalancer
      ports:
        - {port: 80, targetPort: 80}
      selector: {app: web}
layers: [operator]
setup:
  - wait: 5s
steps:
  - title: A pod
    say:
      - say: This is Kubernetes. cp1 is its control plane. The API server takes your commands, and stores them in etcd.
        point: cp1
      - say: Workers run pods. A pod wraps one or more containers, and a file describes it.
        point: [w1, w2]
    file: pod-def.yml
    ask: The file names no machine. Where does the pod run?
    options:
      - text: On cp1, which receives the file
        why: A control plane has a taint, a mark that keeps ordinary pods away.
      - {text: On one of the workers, if: running(my-nginx) == 1 and running(on cp1) == 0}
      - text: On every worker
        why: A pod is one copy. For one on every node there is the daemon set.
    task: Create the pod.
    do: {kubectl: create -f pod-def.yml}
    goal: running(my-nginx) == 1
    then:
      - wait: 2s
      - kubectl: get pods -o wide
    why:
      - say: The scheduler saw a pod without a node, and chose one. The kubelet of that node saw its new pod, and started the container.
        point: my-nginx
  - title: A pod on its own
    ask: You delete the pod. What runs half a minute later?
    options:
      - text: The same pod again
        why: The kubelet restarts a container that crashes. But a pod that is deleted is gone.
      - text: A new pod with another name
        why: Something would have to want one. Nothing owns this pod.
      - {text: Nothing, if: running(my-nginx) == 0}
    task: Delete the pod.
    do: {kubectl: delete pod my-nginx}
    goal: running(my-nginx) == 0
    then:
      - wait: 30s
      - kubectl: get pods
    why:
      - The same would happen if its machine were lost. That is why pods are rarely created by hand.
  - title: A deployment
    say:
      - A deployment says how many pods you want, and has a template for them.
    file: deployment-def.yml
    ask: What does Kubernetes create from this file?
    options:
      - {text: A replica set that creates three pods, if: running(web) == 3, shows: replicaset.apps/web-}
      - text: One pod with three containers
        why: Kubernetes scales by pods. The containers of one pod are usually different programs that belong together.
      - text: Three pods, and nothing between them and the deployment
        why: Look at the list. There is one more object, whose name the pods carry in theirs.
    task: Create the deployment.
    do: {kubectl: create -f deployment-def.yml}
    goal: replicas(web) == 3
    then:
      - until: running(web) == 3
      - wait: 2s
      - kubectl: get deployments,replicasets,pods
    why:
      - say: The deployment has a replica set for each version of its template. That replica set keeps three pods with the label `app=web` in existence.
        point: web
  - title: A service
    layers: [operator, visitors, networks]
    say:
      - say: Each pod has an address of its own, and a new pod gets a new one. Visitors need an address that stays.
        point: web
    file: service-def.yml
    ask: How does the service know its pods?
    options:
      - text: It has the same name as the deployment
        why: The names need not match. A service knows nothing of deployments.
      - {text: By their labels, if: answers(80) > 0}
      - text: By their port
        why: The port says where to send a request, once the pod is chosen.
    task: Create the service.
    do: {kubectl: create -f service-def.yml}
    goal: answers(80) > 0
    then:
      - wait: 6s
      - kubectl: get service web
    why:
      - say: Its selector `app=web` matches three pods. Their addresses are its endpoints.
        point: service web
      - say: The type LoadBalancer asks the cloud for a public address. The default type, ClusterIP, can be reached only inside the cluster.
        point: visitors
  - title: Pods with an owner
    layers: [operator, visitors, networks]
    ask: You delete all three pods. What runs half a minute later?
    options:
      - text: Nothing, as before
        why: These pods have an owner, and it still wants three.
      - {text: Three new pods with other names, if: running(web) == 3 and answers(80) > 0}
      - text: Three new pods, but the service has lost them
        why: The new pods have the same label, so the selector finds them.
    task: Delete the pods of web.
    do: {kubectl: delete pods -l app=web}
    then:
      - wait: 30s
      - kubectl: get pods
    why:
      - say: The replica set saw that pods were missing, and created others. The service followed, and its address has not changed.
        point: service web
      - say: To stop them, delete the deployment or scale it to 0.
        point: web
remember:
  - A pod is the smallest unit. On its own, nothing replaces it.
  - A deployment keeps a number of pods running, through a replica set.
  - A service gives a lasting address to the pods that its selector matches.
next: [demo empty-selector]
