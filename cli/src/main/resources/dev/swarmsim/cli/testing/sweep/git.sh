#!/bin/sh
# Git in a trial. A push can use only git-remote-swarmsim, and later fetches read its stand-ins.
home=${0%/*}
read -r git <"$home/program"
word='' previous=''
for word; do
  case $previous in
    -C | -c | --git-dir | --work-tree | --namespace) ;;
    *) [ "${word#-}" != "$word" ] || break ;;
  esac
  previous=$word
done
case $word in
  push | send-pack)
    # The longest prefix wins, so the second rule keeps an address that is diverted already.
    GIT_ALLOW_PROTOCOL=swarmsim exec "$git" -c url.swarmsim::.insteadOf= -c url.swarmsim::.insteadOf=swarmsim:: "$@"
    ;;
  fetch | pull | clone | ls-remote) exec "$git" -c include.path="$home/config" "$@" ;;
esac
exec "$git" "$@"
