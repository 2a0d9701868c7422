lesson: 1
name: control-planes-gone
title: Two control planes are gone for good
about: Bring etcd back from the one member that is left, and make it three again.
cluster: {orchestrator: kubernetes, static-pods: true, managers: 3, workers: 2, spare: 2}
layers: [quorum, operator]
setup:
  - wait: 5s
  - kubectl: create deployment web --image nginx --replicas 2
  - until: running(web) == 2
steps:
  - title: Two of three fail
    say:
      - say: Each control plane has a member of etcd. cp2 and cp3 are about to fail, and nobody expects them back.
        point: [cp2, cp3]
    ask: Can cp1 remove the two members, so that it is a majority alone?
    options:
      - text: Yes, a dead member can always be removed
        why: Only with a quorum. Otherwise each side of a cut could remove the other.
      - {text: "No", shows: context deadline exceeded}
    task: Crash cp2 and cp3.
    do: {crash: [cp2, cp3]}
    goal: not up(cp2) and not up(cp3)
    then:
      - wait: 5s
      - on: cp1
        shell: >-
          export ETCDCTL_CACERT=/etc/kubernetes/pki/etcd/ca.crt
          ETCDCTL_CERT=/etc/kubernetes/pki/etcd/server.crt
          ETCDCTL_KEY=/etc/kubernetes/pki/etcd/server.key
      - {on: cp1, etcdctl: member remove cp2, exit: 1}
    stops:
      - event: [reply, reply]
        say: etcdctl has its certificates, but the command times out, because etcd has no leader.
        point: operator
    why:
      - say: The list of members is stored in etcd itself. Changing it needs the quorum that is missing.
        point: quorum
  - title: What the operator sees
    say:
      - say: The API server on cp1 is a static pod. Its kubelet restarts it if its liveness probe fails, and that probe reads from etcd.
        point: cp1
    ask: A few minutes later, you try `kubectl get nodes` again and again. Which error do you get?
    options:
      - text: The cluster has no quorum
        why: No message of kubectl names the quorum. You have to ask etcd itself.
      - {text: You have no permission, shows: Forbidden}
      - text: None, because reading needs no quorum
        why: etcd confirms even a read with a majority, so that it is never out of date.
    then:
      - wait: 2m
      - retry: {on: cp1, kubectl: get nodes, refused: Forbidden}
      - {on: cp1, etcdctl: endpoint status, shows: no leader}
      - {on: cp1, etcdctl: snapshot save before.db}
    why:
      - say: The restarted API server cannot read the roles from etcd, so it forbids everything. Between two restarts, the connection is refused.
        point: cp1
      - say: etcdctl shows the cause, which is that etcd has no leader.
        point: quorum
  - title: The last resort
    say:
      - say: Before any repair, we have saved a snapshot. etcd numbers its writes, and without a quorum that revision stands still.
        point: cp1
      - say: One flag needs no votes. A member that starts with `--force-new-cluster` removes all others from its own copy.
        point: cp1
    ask: Which objects exist afterwards?
    options:
      - {text: All that had reached cp1, if: replicas(web) == 2 and writable}
      - text: None, because it is a new cluster
        why: Despite its name, the flag keeps the data. Only the list of members is new.
    task: On cp1, open etcd's manifest with `vi`, and add the flag to its command. The kubelet then needs a while to restart etcd.
    do:
      on: cp1
      edit: /etc/kubernetes/manifests/etcd.yaml
      below: "- etcd"
      add: "- --force-new-cluster"
    goal: control-planes == 1
    then:
      - wait: 3s
      - {on: cp1, edit: /etc/kubernetes/manifests/etcd.yaml, remove: "- --force-new-cluster"}
      - wait: 45s
      - {on: cp1, shell: systemctl restart kubelet}
      - until: writable
      - wait: 10s
      - {on: cp1, kubectl: delete node cp2 cp3}
      - {on: cp1, kubectl: get deployment web}
      - {on: cp1, kubeadm: "init phase upload-certs --upload-certs --certificate-key 0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef"}
      - {on: cp1, kubeadm: "token create --print-join-command --certificate-key 0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef", as: JOIN}
    stops:
      - when: control-planes == 1
        say: The kubelet has restarted etcd with the flag. cp1 is now 1 of 1.
        point: quorum
    why:
      - say: We have taken the flag out again. Otherwise each restart of cp1 would remove the other members once more.
        point: cp1
      - say: We have also restarted the kubelet. That ends the API server's back-off, which can last five minutes.
        point: cp1
      - say: The pods of web kept running all the time.
        point: web
        holds: running(web) == 2
  - title: New machines
    say:
      - say: One member tolerates no failure. n1 and n2 are new machines. To join, they need a token and the key to the certificates. kubeadm on cp1 has printed a command with both.
        point: [n1, n2]
    ask: n1 joins first. How many members may fail then?
    options:
      - {text: None, if: control-planes == 2}
      - text: One
        why: The majority of two is two. Only the third member makes etcd tolerate a failure.
    task: Run that command on n1.
    do: {on: n1, shell: "${JOIN}"}
    goal: control-planes == 2
    then:
      - wait: 5s
      - {on: cp1, etcdctl: member list}
    why:
      - say: kubeadm added n1 as a learner without a vote, and promoted it once it had the data. So a join that fails cannot cost the quorum.
        point: n1
  - title: A lost member turns up
    say:
      - say: n2 joins too. Then somebody repairs cp2 after all. Its disk has survived, so it starts with its old data.
        point: cp2
    ask: What does its member of etcd do?
    options:
      - text: It joins as a fourth member
        why: The forced start has removed it, and a removed member can never return.
      - {text: It exits, if: control-planes == 3 and up(control-planes) == 3, shows: permanently removed}
      - text: It overwrites the new cluster with its old data
        why: It is only one of three in its own list, so it cannot even elect a leader.
    task: Run the same command on n2.
    do: {on: n2, shell: "${JOIN}"}
    goal: control-planes == 3
    then:
      - restart: cp2
      - wait: 15s
      - {on: cp2, shell: crictl logs --tail 1 $(crictl ps -aq --name etcd | head -1)}
      - shutdown: cp2
      - wait: 20s
    stops:
      - when: up(cp2)
        say: cp2 has power again. Its old data says that it is still one of three members.
        point: cp2
    why:
      - say: cp1 has told cp2 that it was removed. Had cp2 and cp3 both returned without reaching cp1, they would have formed a second cluster.
        point: cp2
      - say: We have switched cp2 off again. With cp1, n1 and n2, the cluster is healthy, and survives a failure.
        point: quorum
        holds: writable and up(control-planes) == 3 and running(web) == 2
remember:
  - Without a quorum, etcd cannot even change its members. kubectl gets Forbidden, or no connection.
  - "`--force-new-cluster` keeps the data of one member, and loses what had not reached it."
  - Remove the flag afterwards, join new control planes one at a time, and keep the old ones off.
next: [demo restore-back-in-time]
