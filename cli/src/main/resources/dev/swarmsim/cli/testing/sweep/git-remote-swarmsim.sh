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
  if [ -d "$address" ]; then
    git clone -q --mirror --shared "$address" "$draft"
  else
    # No server is asked: it has the branches that were last fetched from it.
    # A repository that the trial has made may be deleted again, so its objects are not borrowed.
    objects=--shared
    [ -d "${repository#"$run"/copy}" ] && [ "${repository#"$run"/tmp}" = "$repository" ] || objects=--local
    git clone -q --mirror "$objects" "$repository" "$draft"
    if git --git-dir="$repository" config "remote.$1.url" >/dev/null; then
      git --git-dir="$draft" update-ref -d "refs/remotes/$1/HEAD"
      git --git-dir="$draft" fetch -q --prune "$draft" "+refs/remotes/$1/*:refs/heads/*"
    fi
  fi
  mv "$draft" "$stand_in"
  for name in "$2" "$address" "$fetch_address"; do
    git config -f "$home/config" --add "url.file://$stand_in.insteadOf" "$name"
  done
fi </dev/null >&2

read -r _ && printf 'connect\n\n'
read -r _ service && echo
exec git -c core.hooksPath=/dev/null -c receive.shallowUpdate=true -c receive.advertisePushOptions=true "${service#git-}" "$stand_in"
