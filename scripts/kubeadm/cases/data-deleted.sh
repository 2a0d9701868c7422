# One control plane. The data of etcd is deleted while etcd runs.
part "The directory member is deleted"
on cp1 'rm -rf /var/lib/etcd/member'
for t in 20 60 120 200; do
  at "$t"
  on cp1 'crictl ps -a --name etcd; kubectl --request-timeout=5s get nodes'
done
on cp1 'grep -h "fatal\|panic" /var/log/pods/*etcd*/*/*.log | cut -c1-420'
