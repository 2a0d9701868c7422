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
      - say: etcd gives each write the next number, its revision. Every other program has a cache, and asks only for the changes after the last revision that it has seen.
        point: cp1
    ask: We save a snapshot, and then create the deployment `later`. What does the snapshot have?
    options:
      - {text: Only web, if: running(later) == 1}
      - text: web and later
        why: A snapshot is a copy of one revision. It does not follow later writes.
    task: Save a snapshot.
    do: {on: cp1, etcdctl: snapshot save monday.db}
    then:
      - kubectl: create deployment later --image nginx
      - wait: 5m
      - {on: cp1, etcdutl: snapshot status monday.db -w table}
    why:
      - say: Five minutes have passed. Leases are renewed every few seconds, so etcd is hundreds of revisions past the snapshot.
        point: later
  - title: The restore
    say:
      - say: We restore the snapshot into a new directory, and write that into etcd's manifest. The kubelet then restarts only etcd.
        point: cp1
    ask: The snapshot lacks `later`. What happens to its pod?
    options:
      - text: It is stopped
        why: The kubelet would stop it if it saw a deletion. But nothing was deleted. The past has changed.
      - {text: It keeps running, if: running(later) == 1 and replicas(later) == 0}
    task: Restore the snapshot, and start etcd with it.
    do:
      - {on: cp1, etcdutl: snapshot restore monday.db --data-dir /var/lib/first}
      - {on: cp1, shell: "sed -i 's#path: /var/lib/etcd$#path: /var/lib/first#' /etc/kubernetes/manifests/etcd.yaml"}
    then:
      - until: writable and replicas(later) == 0
      - wait: 20s
      - kubectl: get deployments
      - {kubectl: get deployment later, exit: 1}
    why:
      - The list comes from the API server's cache, which still has `later`. The request for that one object goes to etcd, which does not have it.
  - title: A change that nothing notices
    ask: You scale web to 3. How many pods run half a minute later?
    options:
      - text: Three
        why: etcd has stored the 3. But its revision is one that all caches believe they have seen.
      - {text: Still two, if: running(web) == 2 and replicas(web) == 3}
    task: Scale web to 3.
    do: {kubectl: scale deployment web --replicas 3}
    goal: replicas(web) == 3
    then:
      - wait: 30s
      - explain: etcd
    why:
      - say: Each watch waits for a revision that is in the future now. It misses every change until etcd gets there, and no error is shown.
        point: web
  - title: The restore that works
    say:
      - say: We restore once more, and add a million to the revision. We also mark all older revisions as compacted.
        point: cp1
    ask: What happens to the pod of `later` now?
    options:
      - text: It still keeps running
        why: A watch that asks for a compacted revision gets an error, and its program reads all objects again.
      - {text: It is stopped, if: running(later) == 0 and running(web) == 2}
    task: Restore the snapshot with a higher revision, and start etcd with it.
    do:
      - {on: cp1, etcdutl: snapshot restore monday.db --data-dir /var/lib/second --bump-revision 1000000 --mark-compacted}
      - {on: cp1, shell: "sed -i 's#path: /var/lib/first#path: /var/lib/second#' /etc/kubernetes/manifests/etcd.yaml"}
    then:
      - until: running(later) == 0
      - wait: 30s
      - kubectl: get deployments
    why:
      - say: Every cache was filled again. The cluster is now as it was at the snapshot, and all writes since then are lost.
        point: web
remember:
  - A restore gives up every write since the snapshot.
  - It also moves the revision back, and open watches do not notice that.
  - Restore with `--bump-revision` and `--mark-compacted`, or restart the control plane and every kubelet.
next: [demo control-planes-gone]
