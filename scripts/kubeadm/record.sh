#!/bin/bash
# record.sh CASE...: run cases/CASE.sh on the lab that is up, and write recordings/CASE.txt.
here=$(dirname "$(realpath "$0")")
export M=/etc/kubernetes/manifests
P=/etc/kubernetes/pki/etcd
ETCDCTL="etcdctl --cacert $P/ca.crt --cert $P/server.crt --key $P/server.key"

lab() { "$here/kubeadm_lab.py" "$@" < /dev/null; }
# Begin a part, and set the clock to zero. The time of day is there to read the programs' logs by.
part() { SECONDS=0; printf '\n## %s (0s is %s)\n' "$1" "$(date -u +%T)"; }
power() { echo "[${SECONDS}s] lab: $*"; lab "$@"; }
at() { while ((SECONDS < $1)); do sleep 0.3; done; }

# on NODE COMMAND: show a command and its output, which is also left in $out.
on() {
  local began=$SECONDS code end=
  out=$(lab on "$1" "$2" 2>&1); code=$?
  ((code || SECONDS - began > 2)) && end="(exit $code after $((SECONDS - began))s)"$'\n'
  printf '[%ss] %s# %s\n%s%s' "$began" "$1" "$2" "${out:+$out$'\n'}" "$end"
  return $code
}

# retry NODE COMMAND [SECONDS]: repeat a command until it succeeds, and show each new kind of answer.
retry() {
  local limit=$((SECONDS + ${3:-420})) last=none code
  echo "[${SECONDS}s] $1, repeated# $2"
  while ((SECONDS < limit)); do
    out=$(lab on "$1" "$2" 2>&1); code=$?
    [ "$code${out//[0-9a-f ]/}" = "$last" ] || echo "  [${SECONDS}s, exit $code] $out"
    ((code)) || return 0
    last=$code${out//[0-9a-f ]/}; sleep 1
  done
  echo "  [${SECONDS}s] gave up"; return 1
}

logs() { on "$1" "crictl logs --tail ${3:-3} \$(crictl ps -a -q --name $2 | head -1) 2>&1 | cut -c1-420"; }
writable() { retry "$1" 'kubectl --request-timeout=5s annotate --overwrite namespace default n=$RANDOM'; }
settled() { retry "$1" 'p=$(kubectl get pods -n kube-system) && ! grep 0/1 <<< "$p" && [ $(crictl ps -q | wc -l) = 4 ]'; }

# shellcheck source=paste.sh
. "$here/paste.sh"

for name; do
  # shellcheck source=/dev/null
  (. "$here/cases/$name.sh") 2>&1 | sed -uE 's/\b[a-z0-9]{6}\.[a-z0-9]{16}\b/TOKEN/g; s/\b[0-9a-f]{64}\b/HEX64/g; s/bootstrap:\w{6}/bootstrap:ID/g' \
    > "$here/recordings/$name.txt"
done
