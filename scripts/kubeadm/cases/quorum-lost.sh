# Three control planes and a worker. admin.conf leads to the load balancer; --server goes around it.
part "Before"
on cp3 'kubectl create deployment web --image registry.k8s.io/pause:3.10.1 && kubectl rollout status deployment web --timeout 60s'
on cp3 "kubectl get leases -n kube-system; $ETCDCTL endpoint status --cluster"
part "Two of three control planes crash"
power crash cp1 cp2
for t in $(seq 0 20 360); do
  at "$t"
  # kubectl may take long, so it runs beside the rest. It is printed when it ends, with the time of its start.
  on cp3 'kubectl get nodes' &
  on cp3 'kubectl --server https://198.19.0.3:6443 get nodes' &
  on cp3 'crictl ps -a'
  logs cp3 etcd 2; logs cp3 kube-apiserver 2
  if ((t == 40)); then
    on cp3 'curl -sk https://127.0.0.1:6443/livez | grep -v ok$' &
    for path in livez readyz health; do on cp3 "curl -s -w ' %{http_code}' http://127.0.0.1:2381/$path" & done
    for verb in 'member list' 'endpoint status' 'endpoint health'; do on cp3 "$ETCDCTL $verb" & done
  fi
done
logs cp3 kube-scheduler; logs cp3 kube-controller-manager
on cp3 'journalctl -u kubelet | tail -8 | cut -c1-420'
on cp3 'journalctl -u kubelet | grep -o "back-off [0-9ms]* restarting failed container=[a-z-]*" | uniq'
on w1 'crictl ps -a'
wait
part "They return"
power start cp1 cp2
retry cp3 "$ETCDCTL endpoint health 2> /dev/null"
writable cp3
on cp3 'kubectl get nodes; kubectl get pods -A; crictl ps -a'
retry cp3 'kubectl --server https://198.19.0.3:6443 get nodes'
settled cp3
on cp3 'kubectl get nodes; kubectl get pods -A'
on cp3 'kubectl events -n kube-system --for pod/kube-apiserver-cp3; kubectl events -n kube-system --for pod/etcd-cp3'
