#!/usr/bin/env bash
# Releases a new image on Swarm. A config is the lock that excludes other releases.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/common.sh"

release=1.27

create_lock() {
  docker config create --label "release=$release" release-lock - <<<locked
}

holder=$(retry docker config ls --filter name=release-lock --format '{{.Label "release"}}')
# Bug: the lock of an interrupted run of this same release is never taken over.
if fixed && [ "$holder" = "$release" ]; then
  echo "resuming release $release"
elif [ -n "$holder" ]; then
  echo "release $holder is in progress" >&2
  exit 1
fi

retry ignore 'already exists' create_lock
retry update_once web "nginx:$release" --image "nginx:$release"
retry ignore 'not found' docker config rm release-lock
