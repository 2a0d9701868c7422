# lab: --workers 1
# Roles and bindings: impersonation, reviews, tokens, aggregation, and the rule against escalation.
BOT=system:serviceaccount:default:bot
run kubectl create serviceaccount bot
run kubectl get pods --as $BOT
run kubectl get node w1 --as ada
run kubectl get --raw /metrics --as ada
run kubectl auth can-i list pods --as $BOT
run kubectl create role reader --verb get,list --resource pods,pods/log
run kubectl create rolebinding reader --role reader --serviceaccount default:bot --user ada --group staff
run kubectl get rolebinding reader -o wide
run kubectl get rolebinding reader -o 'jsonpath={.roleRef} {.subjects}'
idle 1
run kubectl get pods --as $BOT
run kubectl get pods --as eve --as-group staff
run kubectl get pods -A --as $BOT
run kubectl run p --image nginx --as $BOT
run kubectl scale deployment web --replicas 1 --as $BOT
run kubectl auth can-i list pods --as $BOT
run kubectl auth can-i get pods --subresource log --as $BOT
run kubectl auth can-i create pods --subresource exec --as $BOT
run kubectl auth can-i list pods -n kube-system --as $BOT
rows kubectl auth can-i --list --as ada
run kubectl auth whoami --as $BOT
run kubectl patch rolebinding reader -p '{"roleRef": {"name": "other"}}'
run kubectl create rolebinding dangling --role nothing --user bob
idle 1
run kubectl get pods --as bob

note one name
run kubectl create role one --verb get,list --resource configmaps --resource-name kube-root-ca.crt
run kubectl create rolebinding one --role one --user cy
idle 1
run kubectl get configmap kube-root-ca.crt --as cy -o name
run kubectl get configmaps --as cy
run kubectl get configmaps --as cy --field-selector metadata.name=kube-root-ca.crt -o name

note the default roles
run kubectl create rolebinding view --clusterrole view --user vi
run kubectl create rolebinding admin --clusterrole admin --user al
run kubectl create clusterrole nodes --verb get --resource nodes
idle 1
run kubectl auth can-i list deployments --as vi
run kubectl auth can-i list secrets --as vi
run kubectl create configmap mine --as al
run kubectl create role fine --verb get --resource secrets --as al
run kubectl create role more --verb create --resource resourcequotas --as al
run kubectl create rolebinding more --clusterrole nodes --user al --as al
run kubectl label clusterrole nodes rbac.authorization.k8s.io/aggregate-to-view=true
wait_for 30 kubectl create rolebinding more --clusterrole nodes --user al --as al

note tokens
q create token bot > bot.jwt; mv bot.jwt token
# shellcheck disable=SC2016 # for the inner shell
{
  pipe 'kubectl --token "$(cat token)" get pods'
  pipe 'kubectl --token "$(cat token)" get secrets'
  pipe 'kubectl --token "$(cat token)" get pods --as ada'
  pipe 'kubectl --token "$(cat token)" auth whoami -o "jsonpath={.status.userInfo.username} {.status.userInfo.groups}"'
  pipe 'echo "{apiVersion: authentication.k8s.io/v1, kind: TokenReview, spec: {token: $(cat token)}}" | sed "1i ---" | kubectl create -f - -o "jsonpath={.status.authenticated} {.status.user.username}"'
  run kubectl create token nobody
  run kubectl create token bot --duration 1m
  run kubectl delete serviceaccount bot
  idle 12
  pipe 'kubectl --token "$(cat token)" get pods'
}
