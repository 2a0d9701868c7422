# One control plane. Three manifests in turn name a file that their container does not have.
part "The scheduler's kubeconfig has another name"
on cp1 "sed -i 's|--kubeconfig=/etc/kubernetes/scheduler.conf|--kubeconfig=/etc/kubernetes/sched.conf|' $M/kube-scheduler.yaml"
retry cp1 'kubectl get pod -n kube-system kube-scheduler-cp1 | grep -o CrashLoopBackOff' 120
logs cp1 kube-scheduler 1
on cp1 "sed -i 's|sched.conf|scheduler.conf|' $M/kube-scheduler.yaml"
at 5; settled cp1
part "The controller manager mounts the wrong directory of certificates"
on cp1 "sed -i 's|path: /etc/kubernetes/pki$|path: /etc/kubernetes/WRONG-PKI|' $M/kube-controller-manager.yaml"
retry cp1 'kubectl get pod -n kube-system kube-controller-manager-cp1 | grep -o CrashLoopBackOff' 120
on cp1 'kubectl logs -n kube-system kube-controller-manager-cp1 --tail 1; ls /etc/kubernetes/WRONG-PKI'
on cp1 "sed -i 's|WRONG-PKI|pki|' $M/kube-controller-manager.yaml"
settled cp1
part "The API server trusts the wrong authority for etcd"
on cp1 "sed -i 's|--etcd-cafile=.*|--etcd-cafile=/etc/kubernetes/pki/ca.crt|' $M/kube-apiserver.yaml"
retry cp1 'crictl ps -a --name kube-apiserver | grep -o Exited' 120
on cp1 'tail -qn 2 /var/log/pods/*apiserver*/*/0.log | cut -c1-620'
on cp1 "sed -i 's|--etcd-cafile=.*|--etcd-cafile=/etc/kubernetes/pki/etcd/ca.crt|' $M/kube-apiserver.yaml"
writable cp1; settled cp1
