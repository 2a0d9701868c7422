# paste_advice HEADING: lose cp1 and cp2, and type on cp3 what `swarmsim recover` prints under that heading.
# It needs $SWARMSIM, the launcher, and $CLUSTER, the file docs/examples/shop.cluster. The lab has the same names and
# addresses, so only KEY and the join are filled in.
paste_advice() {
  local line lines key join node
  mapfile -t lines < <("${SWARMSIM:?}" recover "${CLUSTER:?}" --down cp1,cp2 | sed -n "/^$1/,/^\$/s/^  //p")
  ((${#lines[@]})) || { echo "recover printed no such advice"; return 1; }
  part "Two of three control planes crash"
  on cp3 'kubectl create configmap last-write; kubectl get pods -o wide'
  power crash cp1 cp2
  power start cp4 cp5
  at "$OUTAGE"
  on cp3 'crictl ps -a; grep -h " F[01]" /var/log/pods/*apiserver*/*/*.log'
  part "The advice is pasted"
  for line in "${lines[@]}"; do
    case $line in
      '#'*) echo "$line" ;;
      *'prints KEY') step cp3 "$line"; key=$(tail -1 <<< "${out:?}") ;;
      *'prints the next command') step cp3 "${line/KEY/$key}"; join=$(tail -1 <<< "$out") ;;
      'kubeadm join'*) for node in cp4 cp5; do on $node "$join" || echo "THIS STEP FAILED."; done ;;
      *) step cp3 "$line" ;;
    esac
  done
  part "Afterwards"
  on cp3 "$ETCDCTL member list; kubectl get nodes; kubectl get pods -A -o wide; kubectl get configmap last-write"
  on cp3 'kubectl create deployment new --image registry.k8s.io/pause:3.10.1 && kubectl rollout status deployment new --timeout 120s'
  retry cp3 'p=$(kubectl get pods -n kube-system -o name) && ! grep "cp[12]" <<< "$p"' 120
  on cp3 'kubectl get nodes; kubectl get pods -A'
  on w1 'crictl ps -a'
}

step() { on "$@" || { echo "THIS STEP FAILED."; retry "$@"; }; }
