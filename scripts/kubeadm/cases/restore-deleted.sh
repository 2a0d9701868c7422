# One control plane. The usual exercise: an object is deleted, and a restore should bring it back.
part "A snapshot is restored after a deletion"
on cp1 'kubectl create configmap before'
on cp1 "$ETCDCTL snapshot save /root/snapshot > /dev/null 2>&1"
on cp1 'kubectl delete configmap before'
on cp1 'etcdutl snapshot restore /root/snapshot --data-dir /var/lib/etcd-restore 2> /dev/null'
on cp1 "sed -i 's#path: /var/lib/etcd\$#path: /var/lib/etcd-restore#' $M/etcd.yaml"
at 240
on cp1 'kubectl get configmap before'
on cp1 'kubectl get configmaps'
on cp1 'crictl ps -a'
