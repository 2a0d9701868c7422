scenario: 1
name: repair-k8s-lost-quorum
about: >-
  The control planes cp2 and cp3 are gone for good. Bring etcd back from cp1, and let the new machines n1
  and n2 join it. Whenever it has three members again, cp1 is rebooted as a test, and the repair must survive that.
cluster: {orchestrator: kubernetes, static-pods: true, control-planes: 3, workers: 2, spare: 2}
steps:
  - {at: 10s, kubectl: create deployment shop --image nginx --replicas 2}
  - {at: 11s, kubectl: expose deployment shop --port 80 --type NodePort}
  - {at: 25s, crash: [cp2, cp3]}
  # The condition stays true while cp1 reboots. It comes true again only if the repair has to be repeated.
  - {at: 30s, when: {that: control-planes == 3 and up(control-planes) >= 2, after: 30s, times: 100}, shutdown: cp1, for: 20s}
  - {when: {that: control-planes == 3 and up(control-planes) >= 2, after: 30s, times: 100}, on: w1, may-fail: true,
     shell: "# The test begins: cp1 is rebooted now. Do all goals come back?"}
exercise:
  title: Only one member of etcd is left
  start: 40s
  goals:
    - {text: The cluster accepts changes, if: writable}
    - {text: "etcd has three members, and all of them run", if: control-planes == 3 and reachable(control-planes) == 3}
    - {text: cp2 and cp3 are no longer nodes, if: node(cp2) == none and node(cp3) == none}
    - {text: The cluster is healthy, ends: healthy}
    - {text: "Nothing else is lost, recreated or changed", keeps: all}
  gone: [cp2, cp3]
  hints:
    - Without a quorum, etcd cannot remove a member. Add the line `- --force-new-cluster` below `- etcd` in `/etc/kubernetes/manifests/etcd.yaml`, with `vi`. The kubelet needs a minute or two to restart etcd.
    - When etcd has one member, take the flag out again, or the next restart removes all other members. `systemctl restart kubelet` ends the API server's back-off.
    - Delete the lost nodes. `kubeadm init phase upload-certs --upload-certs` prints a key, and `kubeadm token create --print-join-command --certificate-key KEY` prints the command for n1 and n2.
  cause: >-
    One of three members is no quorum, and even removing a member needs one. A forced start or a restore begins a
    new cluster without votes. The flag `--force-new-cluster` acts at every start, so it must not stay.
  solution:
    - {on: cp1, shell: "sed -i '/^ *- etcd$/a\\    - --force-new-cluster' /etc/kubernetes/manifests/etcd.yaml"}
    - {on: cp1, shell: "until pgrep -a etcd | grep -q force-new-cluster; do sleep 5; done; sleep 5"}
    - {on: cp1, shell: sed -i /--force-new-cluster/d /etc/kubernetes/manifests/etcd.yaml}
    - {on: cp1, shell: "while pgrep -a etcd | grep -q force-new-cluster; do sleep 2; done"}
    - {on: cp1, shell: systemctl restart kubelet}
    - {on: cp1, shell: "until kubectl delete node cp2 cp3; do sleep 5; done"}
    - {on: cp1, shell: "key=$(kubeadm init phase upload-certs --upload-certs | tail -1)"}
    - {on: cp1, shell: "join=$(kubeadm token create --print-join-command --certificate-key $key)"}
    - {on: cp1, shell: ssh n1 $join && ssh n2 $join}
