scenario: 1
name: repair-k8s-after-an-edit
about: >-
  A colleague has worked on the control plane cp1, and has gone home. Now kubectl gets no answer.
  Repair the control plane, and then scale the deployment `shop` to three pods.
cluster: {orchestrator: kubernetes, static-pods: true, control-planes: 1, workers: 2}
steps:
  - {at: 10s, kubectl: create deployment shop --image nginx --replicas 2}
  - {at: 11s, kubectl: expose deployment shop --port 80 --type NodePort}
  - {at: 25s, on: cp1, shell: "sed -i 's/--bind-address/--bind-adress/' /etc/kubernetes/manifests/kube-scheduler.yaml"}
  - {at: 26s, on: cp1, shell: "sed -i '/--etcd-servers/s/2379/2397/' /etc/kubernetes/manifests/kube-apiserver.yaml"}
exercise:
  title: kubectl gets no answer
  start: 100s
  goals:
    - {text: The cluster accepts changes, if: writable}
    - {text: The shop has three pods, if: ready(shop) == 3}
    - {text: The cluster is healthy, ends: healthy}
    - {text: "Nothing is lost, recreated or changed", keeps: all}
  hints:
    - Without the API, ask the machine itself. `crictl ps -a` lists the containers of cp1, and `crictl logs ID` shows why one has exited.
    - The programs are described in `/etc/kubernetes/manifests`. Compare the API server's address of etcd with the one in `etcd.yaml`, and correct it with `vi`.
    - If the new pod stays Pending, no scheduler runs. Read its log too. After an edit, the kubelet needs up to a minute.
  cause: >-
    Two manifests had a typing error. The API server looked for etcd on port 2397 instead of 2379, and the scheduler
    had the unknown flag `--bind-adress`. etcd and its data were sound all the time.
  solution:
    - {on: cp1, shell: cd /etc/kubernetes/manifests}
    - {on: cp1, shell: sed -i s/2397/2379/ kube-apiserver.yaml}
    - {on: cp1, shell: sed -i s/bind-adress/bind-address/ kube-scheduler.yaml}
    - {on: cp1, shell: "until kubectl scale deployment shop --replicas 3; do sleep 5; done"}
