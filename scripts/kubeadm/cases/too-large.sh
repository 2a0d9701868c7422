# One control plane. The scheduler requests more processors than the machine has.
part "The scheduler requests 4000 processors"
on cp1 "sed -i 's/cpu: 100m/cpu: 4000/' $M/kube-scheduler.yaml"
at 60
on cp1 'crictl ps -a; kubectl get pods -n kube-system'
on cp1 'journalctl -u kubelet | grep -i "admi\|preempt\|insufficient" | tail -3 | cut -c1-420'
on cp1 'kubectl describe pod -n kube-system kube-scheduler-cp1 | grep -A3 "^Status:\|^Events:"'
part "The request is corrected"
on cp1 "sed -i 's/cpu: 4000/cpu: 100m/' $M/kube-scheduler.yaml"
settled cp1
