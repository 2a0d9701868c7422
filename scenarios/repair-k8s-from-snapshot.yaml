scenario: 1
name: repair-k8s-from-snapshot
about: >-
  A cleaning script has deleted `/var/lib/etcd` on the only control plane. The pods still run, and there are
  snapshots in `/root` on cp1. Restore the cluster. Then show that it works, by scaling `shop` to four pods.
cluster: {orchestrator: kubernetes, static-pods: true, control-planes: 1, workers: 2}
steps:
  - {at: 10s, kubectl: create deployment shop --image nginx --replicas 2}
  - {at: 11s, kubectl: expose deployment shop --port 80 --type NodePort}
  - {at: 25s, on: cp1, etcdctl: snapshot save /root/first.db}
  - {at: 30s, kubectl: create deployment orders --image redis}
  - {at: 45s, on: cp1, etcdctl: snapshot save /root/backup.db}
  - {at: 50s, kubectl: create deployment debug --image nginx}
  - {at: 4m, on: cp1, shell: mv /etc/kubernetes/manifests/etcd.yaml /root/ && sleep 30 && rm -rf /var/lib/etcd}
exercise:
  title: The data of etcd is deleted
  start: 280s
  goals:
    - {text: The cluster accepts changes, if: writable}
    - {text: The shop has four pods, if: ready(shop) == 4}
    - {text: The pod of `debug` is gone; no snapshot knows it, if: running(debug) == 0}
    - {text: The pod of `orders` is never stopped or replaced; redis keeps the orders in memory, always: running(orders) == 1}
    - {text: The cluster is healthy, ends: healthy}
    - {text: "Nothing else is lost, recreated or changed", keeps: all, except: [debug, etcd.yaml]}
  hints:
    - A colleague has stopped etcd by moving `etcd.yaml` to `/root`. `etcdutl snapshot status FILE -w table` shows which snapshot is the newer one.
    - "`etcdutl snapshot restore FILE --data-dir /var/lib/etcd` writes the data. etcd starts when its manifest is back in `/etc/kubernetes/manifests`."
    - A restore moves the revision back, and the other programs keep their old caches. Add `--bump-revision 1000000 --mark-compacted`, or restart all of them and every kubelet.
  cause: >-
    etcd had one member, so its directory was the only copy. The restore gave up the deployment `debug`, which was
    newer than both snapshots. The other programs notice that only if they read everything again.
  solution:
    - {on: cp1, shell: etcdutl snapshot restore backup.db --data-dir /var/lib/etcd --bump-revision 1000000 --mark-compacted}
    - {on: cp1, shell: mv etcd.yaml /etc/kubernetes/manifests/}
    - {on: cp1, shell: "until kubectl scale deployment shop --replicas 4; do sleep 5; done"}
