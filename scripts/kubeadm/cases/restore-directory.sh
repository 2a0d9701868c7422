# One control plane. The backup has the ConfigMap `before`, and the live cluster has `after`.
look() {
  on cp1 "$ETCDCTL get /registry/configmaps/default --prefix --keys-only | grep ."
  for what in configmaps 'configmap before' nodes; do on cp1 "kubectl --request-timeout=10s get $what"; done
  on cp1 'crictl ps -a'
}
edit() {
  local old
  old=$(lab on cp1 'crictl ps -q --name etcd')
  on cp1 "sed -i '$1' $M/etcd.yaml; grep /var/lib/etcd $M/etcd.yaml"
  retry cp1 "crictl ps | grep etcd | grep -v ${old:0:13}"
}
part "A backup is restored to a new directory, and the manifest stays as it is"
on cp1 "kubectl create configmap before; $ETCDCTL snapshot save backup.db"
at 20; on cp1 'kubectl delete configmap before; kubectl create configmap after'
on cp1 'etcdutl snapshot restore backup.db --data-dir /var/lib/etcd-new'
look
part "Only the hostPath is changed"
edit 's|path: /var/lib/etcd$|&-new|'
for t in 30 75; do at $t; look; done
on cp1 "$ETCDCTL member list; kubectl get pods -n kube-system"
part "The API server is restarted"
on cp1 "mv $M/kube-apiserver.yaml /root"
retry cp1 '! crictl ps | grep kube-apiserver'
on cp1 "mv /root/kube-apiserver.yaml $M"
writable cp1; look
part "Only --data-dir is changed, and the hostPath is the old one"
edit 's|path: /var/lib/etcd-new|path: /var/lib/etcd|; s|data-dir=/var/lib/etcd$|&-new|'
at 45; look
part "The API server is restarted"
on cp1 "mv $M/kube-apiserver.yaml /root"
retry cp1 '! crictl ps | grep kube-apiserver'
on cp1 "mv /root/kube-apiserver.yaml $M"
retry cp1 'kubectl get --raw /readyz > /dev/null 2>&1' 90; look
on cp1 'kubectl --kubeconfig /etc/kubernetes/super-admin.conf get nodes,namespaces'
