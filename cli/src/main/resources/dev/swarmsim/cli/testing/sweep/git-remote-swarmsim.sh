#!/bin/sh
# Receives a trial's push in a stand-in for the remote $1 at the address $2. See gitremote-helpers(7).
set -e
home=${0%/*} address=${2#file://}
run=${home%/*}
repository=$(cd "$(git rev-parse --git-common-dir)" && pwd -P)
fetch_address=$(git config "remote.$1.url" 2>/dev/null) || fetch_address=$2
# shellcheck disable=SC2046 # a list of names
unset GIT_ALLOW_PROTOCOL $(git rev-parse --local-env-vars)
[ ! -d "$address" ] || address=$(cd -P "$address" && pwd -P)
stand_in=$home/$(echo "${address%.git}" | git hash-object --stdin)
case $address in "$run"/*) stand_in=$address ;; esac

if [ ! -d "$stand_in" ]; then
  draft=$stand_in.$$
  : >>"$home/config"
  # A build server's credentials are in the repository's own configuration.
  git --git-dir="$repository" config --local --includes --get-regexp '^(http|credential)\.|^url\..*\.insteadof|^core\.sshcommand' |
    while read -r key value; do git config -f "$draft.config" --add "$key" "$value"; done
  # A repository that the trial has made may be deleted again, so its objects are not borrowed.
  objects=--dissociate
  case $repository in "$run"/tmp/*) ;; *) [ ! -d "${repository#"$run"/copy}" ] || objects=--shared ;; esac
  [ -d "$address" ] && form=--mirror || form=--bare
  if GIT_TERMINAL_PROMPT=0 git -c include.path="$draft.config" clone -q "$form" --no-hardlinks "$objects" \
    --reference-if-able "$repository" "$address" "$draft"; then
    mv "$draft" "$stand_in"
    for name in "$2" "$address" "$fetch_address"; do
      git config -f "$home/config" --add "url.file://$stand_in.insteadOf" "$name"
    done
  else
    echo "swarmsim: cannot read the remote, so this push goes to an empty repository"
    git init -q --bare "$stand_in"
  fi
fi </dev/null >&2

read -r _ && printf 'connect\n\n'
read -r _ service && echo
exec git -c core.hooksPath=/dev/null -c receive.shallowUpdate=true -c receive.advertisePushOptions=true "${service#git-}" "$stand_in"
