#!/bin/sh
# Runs a campaign with GNU parallel until its first failure, and exits with the verdict of all shards.
#   parallel.sh SHARDS DIR [ARGUMENTS OF FUZZ...]
# For other machines: PARALLEL='--sshloginfile machines --workdir .', in a directory that all of them mount.
set -eu
shards=${1:?number of shards}
results=${2:?directory for the results}
shift 2

# One shard per machine at a time, since a shard uses all processors.
seq 0 $((shards - 1)) | parallel --jobs "${JOBS:-1}" --quote \
  swarmsim fuzz --shard "{}/$shards" --shared "$results" --resume --failures 1 "$@" >/dev/null || failed=yes

swarmsim fuzz --merge "$results"
# A shard that was rejected must not pass on the results of an earlier campaign.
[ -z "${failed:-}" ] || exit 6
