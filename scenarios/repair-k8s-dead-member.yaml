scenario: 1
name: repair-k8s-dead-member
about: >-
  The control plane cp3 is gone for good. The other two still have a quorum, but may not fail.
  Make the new machine n1 the third control plane, and do not lose the quorum on the way.
cluster: {orchestrator: kubernetes, static-pods: true, control-planes: 3, workers: 2, spare: 1}
steps:
  - {at: 10s, kubectl: create deployment shop --image nginx --replicas 2}
  - {at: 11s, kubectl: expose deployment shop --port 80 --type NodePort}
  - {at: 25s, crash: cp3}
exercise:
  title: Replace a control plane
  start: 40s
  goals:
    - {text: "etcd has three members, and all of them run", if: control-planes == 3 and reachable(control-planes) == 3}
    - {text: n1 is a ready node, if: node(n1) == ready}
    - {text: cp3 is no longer a node, if: node(cp3) == none}
    - {text: etcd never loses its quorum, always: reachable(control-planes) >= quorum(control-planes)}
    - {text: The cluster is healthy, ends: healthy}
    - {text: "Nothing else is lost, recreated or changed", keeps: all}
  gone: [cp3]
  hints:
    - kubeadm asks every member of etcd for its health before a join, so the dead member must go first. Deleting the node does not remove it.
    - "etcdctl needs certificates: `P=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$P/ca.crt ETCDCTL_CERT=$P/server.crt ETCDCTL_KEY=$P/server.key`. Then use `etcdctl member list` and `etcdctl member remove ID`."
    - On cp1, `kubeadm init phase upload-certs --upload-certs` prints a key, and `kubeadm token create --print-join-command --certificate-key KEY` prints the command for n1.
  cause: >-
    A dead member stays in etcd's list until you remove it there, whatever happens to its node. kubeadm lets no
    control plane join while a listed member does not respond.
  solution:
    - {on: cp1, shell: "P=/etc/kubernetes/pki/etcd; export ETCDCTL_CACERT=$P/ca.crt ETCDCTL_CERT=$P/server.crt ETCDCTL_KEY=$P/server.key"}
    - {on: cp1, shell: "etcdctl member remove $(etcdctl member list | grep cp3 | cut -d, -f1)"}
    - {on: cp1, shell: kubectl delete node cp3}
    - {on: cp1, shell: "key=$(kubeadm init phase upload-certs --upload-certs | tail -1)"}
    - {on: cp1, shell: ssh n1 $(kubeadm token create --print-join-command --certificate-key $key)}
