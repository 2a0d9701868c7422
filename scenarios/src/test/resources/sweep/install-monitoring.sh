#!/usr/bin/env bash
# Installs two monitoring services on Swarm, unless they exist.
set -euo pipefail
# shellcheck source-path=SCRIPTDIR
. "$(dirname "$0")/common.sh"

# Bug: this also matches the errors of a swarm without a leader.
exists='Error response from daemon'
if fixed; then exists=AlreadyExists; fi

retry ignore "$exists" docker service create --detach --no-resolve-image --name metrics prom/prometheus
retry ignore "$exists" docker service create --detach --no-resolve-image --name dashboard grafana/grafana
