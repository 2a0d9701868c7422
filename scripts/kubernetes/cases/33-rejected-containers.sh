# lab: --workers 1 --real-kubelet
# The real kubelet: users that runAsNonRoot rejects, a read-only root, and probes on a port name that does not exist.
pod() { printf -- '---\n{apiVersion: v1, kind: Pod, metadata: {name: %s}, spec: {hostNetwork: true, dnsPolicy: Default, terminationGracePeriodSeconds: 5, %s containers: [{name: main, image: "%s", %s}]}}\n' "$1" "$4" "$2" "$3" > "$1.yaml"; run kubectl create -f "$1.yaml"; }
STAY='command: [sh, -c, "echo hello; trap exit TERM; sleep 9999 & wait"]'
pod zero busybox:1.36 "$STAY" 'securityContext: {runAsNonRoot: true, runAsUser: 0},'
pod root busybox:1.36 "$STAY" 'securityContext: {runAsNonRoot: true},'
pod user busybox:1.36 "$STAY, securityContext: {readOnlyRootFilesystem: true}" 'securityContext: {runAsNonRoot: true, runAsUser: 1000, runAsGroup: 3000, fsGroup: 2000},'
for k in readiness liveness startup; do pod $k busybox:1.36 "$STAY, ${k}Probe: {httpGet: {port: web}, periodSeconds: 1}"; done
idle 25
run kubectl get pods
pipe "kubectl get events --field-selector type=Warning,involvedObject.kind=Pod -o custom-columns=O:.involvedObject.name,R:.reason,M:.message --no-headers | tr -s ' ' | sort -u"
run kubectl exec user -- touch /x
run kubectl delete pods --all
