#!/bin/sh
# Git in a trial. A push can use only git-remote-swarmsim, and later fetches read its stand-ins.
home=${0%/*}
read -r git <"$0.program"
word='' previous=''
for word; do
  case $previous in
    -C | -c | --git-dir | --work-tree | --namespace) ;;
    *) [ "${word#-}" != "$word" ] || break ;;
  esac
  previous=$word
done
case "$word: $* " in
  push:* | send-pack:* | subtree:*' push '*)
    # GitRemotes has blocked all pushes with this setting.
    GIT_CONFIG_PARAMETERS=$(printf %s "$GIT_CONFIG_PARAMETERS" | sed "s/ *'push.recurseSubmodules=the sweep[^']*'//; s/^ //")
    # The longest prefix wins, so the last rule keeps an address that is diverted already.
    GIT_ALLOW_PROTOCOL=swarmsim exec "$git" -c url.swarmsim::.pushInsteadOf= \
      -c url.swarmsim::.insteadOf= -c url.swarmsim::.insteadOf=swarmsim:: "$@"
    ;;
  fetch:* | pull:* | clone:* | ls-remote:* | remote:*' update '*) exec "$git" -c include.path="$home/config" "$@" ;;
esac
exec "$git" "$@"
