# One control plane. The data of etcd is moved away while etcd runs, and is put back later.
restart() {
  on cp1 "mv $M/etcd.yaml $M/kube-apiserver.yaml /root"
  retry cp1 '! crictl ps | grep -E "etcd|kube-apiserver"'
  [ -z "${1:-}" ] || on cp1 "$1"
  on cp1 "mv /root/etcd.yaml /root/kube-apiserver.yaml $M"
  retry cp1 'kubectl get --raw /readyz > /dev/null 2>&1' 200
}
part "The directory is renamed while etcd runs"
on cp1 'kubectl create configmap before; mv /var/lib/etcd /var/lib/etcd.moved'
at 20; on cp1 'kubectl create configmap meanwhile; ls -d /var/lib/etcd*'
part "etcd and the API server are restarted"
restart
on cp1 'kubectl get configmaps'
on cp1 'kubectl --kubeconfig /etc/kubernetes/super-admin.conf get nodes; ls -d /var/lib/etcd*'
part "The directory is put back"
restart 'rm -rf /var/lib/etcd && mv /var/lib/etcd.moved /var/lib/etcd'
writable cp1
on cp1 'kubectl get configmaps; kubectl get nodes'
