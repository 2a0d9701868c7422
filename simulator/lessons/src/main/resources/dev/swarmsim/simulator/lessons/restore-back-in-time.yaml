lesson: 1
name: restore-back-in-time
title: The restore that went back in time
about: Restore a snapshot of etcd under a running cluster, and find out who has not noticed.
cluster: {orchestrator: kubernetes, static-pods: true, managers: 1, workers: 2}
layers: [operator]
setup:
  - wait: 5s
  - kubectl: create deployment web --image nginx --replicas 2
  - until: running(web) == 2
steps:
  - title: A snapshot
    say:
      - say: etcd on cp1 stores all objects. So far, your only deployment is web.
        point: web
    ask: You save a snapshot of etcd. Then a colleague creates the deployment shop. What does the snapshot have?
    options:
      - {text: Only web, if: running(shop) == 1}
      - text: web and shop
        why: A snapshot is a copy of one revision. It does not follow the writes after that.
    task: Give etcdctl its certificates, and save a snapshot.
    do:
      - on: cp1
        shell: >-
          export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
          ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt
          ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
      - {on: cp1, etcdctl: snapshot save monday.db}
    then:
      - kubectl: create deployment shop --image nginx
      - wait: 5m
    why:
      - say: etcd gives each write the next number, its revision. In five minutes, shop and the renewals of leases have taken it far past the snapshot.
        point: shop
      - say: Every other program has a cache. It asks etcd only for the changes after the last revision that it has seen.
        point: cp1
  - title: The restore
    say:
      - say: We restore the snapshot into a new directory, and write that into etcd's manifest. The kubelet then restarts only etcd.
        point: cp1
    ask: The snapshot does not have shop. What happens to its pod?
    options:
      - text: It is stopped
        why: The kubelet would stop it if it saw a deletion. But nothing was deleted. The past has changed.
      - {text: It keeps running, if: running(shop) == 1 and replicas(shop) == 0}
    task: Restore the snapshot, and start etcd with it.
    do:
      - {on: cp1, etcdutl: snapshot restore monday.db --data-dir /var/lib/first}
      - {on: cp1, edit: /etc/kubernetes/manifests/etcd.yaml, remove: "path: /var/lib/etcd", add: "path: /var/lib/first"}
    then:
      - until: writable and replicas(shop) == 0
      - wait: 20s
    why:
      - say: etcd is back near the revision of the snapshot. The caches are still where they were, and shop is still in them.
        point: cp1
  - title: Two questions to kubectl
    ask: You list all deployments, and then ask for shop alone. Which command finds shop?
    options:
      - text: Both
        why: A request for one object goes to etcd, which does not have shop.
      - {text: Only the list, shows: [deployment.apps/shop, NotFound]}
      - text: Neither
        why: The list comes from the API server's cache, which still has shop.
    then:
      - kubectl: get deployments -o name
      - {kubectl: get deployment shop, exit: 1}
    why:
      - The list comes from the stale cache, and has shop. The single object comes from etcd, which replies NotFound.
  - title: A change after the restore
    ask: You scale web to 3. How many of its pods run half a minute later?
    options:
      - {text: Two, if: running(web) == 2 and replicas(web) == 3}
      - text: Three
        why: etcd has stored the 3. But it has a revision that the caches are already past.
    task: Scale web to 3.
    do: {kubectl: scale deployment web --replicas 3}
    goal: replicas(web) == 3
    then:
      - wait: 30s
    why:
      - say: The caches miss every change on the dashed part of the line, and no error is shown. `explain etcd` names the programs that must be restarted.
        point: web
  - title: A second restore
    say:
      - say: We restore once more, and add a million to the revision. We also mark all older revisions as compacted.
        point: cp1
    ask: What happens to the pod of shop now?
    options:
      - text: It still keeps running
        why: A watch that asks for a compacted revision gets an error, and its program reads all objects again.
      - {text: It is stopped, if: running(shop) == 0 and running(web) == 2}
    task: Restore the snapshot with a higher revision, and start etcd with it.
    do:
      - {on: cp1, etcdutl: snapshot restore monday.db --data-dir /var/lib/second --bump-revision 1000000 --mark-compacted}
      - {on: cp1, edit: /etc/kubernetes/manifests/etcd.yaml, remove: "path: /var/lib/first", add: "path: /var/lib/second"}
    then:
      - until: running(shop) == 0
      - wait: 60s
      - kubectl: get deployments -o name
    why:
      - say: etcd is ahead of every cache, so all were filled again. The cluster is healthy, and as it was at the snapshot. All writes since then are lost.
        point: web
        holds: writable and running(web) == replicas(web)
remember:
  - A restore gives up every write since the snapshot.
  - It also moves the revision back, and open watches do not notice that.
  - Restore with `--bump-revision` and `--mark-compacted`, or restart the control plane and every kubelet.
next: [demo control-planes-gone]
