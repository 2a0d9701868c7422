#!/bin/bash
# Lets Prometheus discover a served swarm: prometheus.sh MANAGER_PORT. Wants prometheus (Debian), curl and a
# `swarmsim serve` with a manager at that port; makes a service there and shows how many targets each job finds.
set -e
here=$(dirname "$(realpath "$0")"); scratch=$(mktemp -d)
sed "s/MANAGER/$1/" "$here/prometheus.yml" > "$scratch/prometheus.yml"
curl -fsS -X POST -H 'Content-Type: application/json' "http://127.0.0.1:$1/services/create" -d '{"Name":"prom-web","Labels":{"a":"b"},
  "TaskTemplate":{"ContainerSpec":{"Image":"nginx"}},"Mode":{"Replicated":{"Replicas":10}},"EndpointSpec":{"Ports":[{"TargetPort":80,"PublishedPort":8093}]}}'
prometheus --config.file="$scratch/prometheus.yml" --storage.tsdb.path="$scratch/data" --web.listen-address=127.0.0.1:21090 2> "$scratch/log" &
trap 'kill $!; rm -rf "$scratch"' EXIT
sleep 8
curl -fsS http://127.0.0.1:21090/api/v1/targets | /usr/bin/python3 -c '
import collections, json, sys
found = json.load(sys.stdin)["data"]["activeTargets"]
print(dict(collections.Counter(t["scrapePool"] for t in found)))
shown = set()
for t in found:
    if t["scrapePool"] not in shown:
        shown.add(t["scrapePool"])
        print(json.dumps({k: v for k, v in t["discoveredLabels"].items() if k.startswith("__meta")})[:900])
'
grep -i 'level=error\|level=warn' "$scratch/log" | head || true
curl -fsS -X DELETE "http://127.0.0.1:$1/services/prom-web"
