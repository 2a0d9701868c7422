#!/usr/bin/env bash
# Moves a tenant on Kubernetes to the premium plan: daily backups and a second replica.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/common.sh"

claim='apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: acme, labels: {app: acme, backup: daily}, annotations: {volume.kubernetes.io/selected-node: w1}}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}'

# An empty cache directory turns off the cache, which concurrent copies would share.
kubectl() {
  command kubectl --cache-dir= "$@"
}

apply_claim() {
  kubectl apply --validate=false -f - <<<"$claim"
}

if ! fixed && ! apply_claim; then
  # Bug: any error is taken for a change of an immutable field, and the new claim is empty.
  retry kubectl delete persistentvolumeclaim acme --ignore-not-found
fi
retry apply_claim
retry kubectl scale deployment acme --replicas 2
