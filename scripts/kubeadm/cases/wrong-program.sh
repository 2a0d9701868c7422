# One control plane. The scheduler's manifest gets a wrong command, a wrong image and a wrong probe in turn.
part "The command has a typo"
on cp1 "sed -i 's/- kube-scheduler$/- kube-schedulerrr/' $M/kube-scheduler.yaml"
retry cp1 'kubectl get pod -n kube-system kube-scheduler-cp1 | grep -o CrashLoopBackOff' 120
on cp1 'kubectl describe pod -n kube-system kube-scheduler-cp1 | grep -E "Reason:|Exit Code:|Message:"'
on cp1 'kubectl logs -n kube-system kube-scheduler-cp1'
on cp1 "sed -i 's/schedulerrr/scheduler/' $M/kube-scheduler.yaml"
settled cp1
part "The image does not exist"
on cp1 "sed -i 's/kube-scheduler:v1.34.3/kube-scheduler:v1.34.333/' $M/kube-scheduler.yaml"
retry cp1 'kubectl get pod -n kube-system kube-scheduler-cp1 | grep -o ImagePullBackOff' 120
on cp1 'crictl ps -a --name kube-scheduler; kubectl run late --image registry.k8s.io/pause:3.10.1'
at 60; on cp1 'kubectl get pod late; kubectl delete pod late'
on cp1 "sed -i 's/v1.34.333/v1.34.3/' $M/kube-scheduler.yaml"
settled cp1
part "The probes use a wrong port"
on cp1 "sed -i 's/port: probe-port/port: 10251/' $M/kube-scheduler.yaml"
at 60; on cp1 'kubectl get pod -n kube-system kube-scheduler-cp1'
on cp1 'kubectl events -n kube-system --for pod/kube-scheduler-cp1 | grep -o "Startup probe failed.*10251.*"'
retry cp1 'crictl ps -a --name kube-scheduler | grep -o Exited' 300
on cp1 'crictl ps -a --name kube-scheduler'
on cp1 "sed -i 's/port: 10251/port: probe-port/' $M/kube-scheduler.yaml"
settled cp1
