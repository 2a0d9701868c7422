#!/bin/sh
# Runs a campaign as a Slurm job array until its first failure, and exits with the verdict of all shards.
#   slurm.sh SHARDS DIR [ARGUMENTS OF FUZZ...]
# Start it in a directory that all nodes mount. CPUS sets the processors per shard; sbatch reads SBATCH_PARTITION and others.
set -eu
SHARDS=${1:?number of shards}
RESULTS=${2:?directory for the results}
export SHARDS RESULTS
shift 2

mkdir -p "$RESULTS"
cat >"$RESULTS/shard.sh" <<'EOF'
#!/bin/sh
exec swarmsim fuzz --shard "$SLURM_ARRAY_TASK_ID/$SHARDS" --shared "$RESULTS" --resume --failures 1 \
  --jobs "$SLURM_CPUS_PER_TASK" "$@"
EOF
sbatch --wait --requeue --job-name=swarmsim --array="0-$((SHARDS - 1))" --cpus-per-task="${CPUS:-4}" --mem=2G \
  --output="$RESULTS/shard-%a.log" "$RESULTS/shard.sh" "$@" || failed=yes

swarmsim fuzz --merge "$RESULTS"
# A shard that was rejected must not pass on the results of an earlier campaign.
if [ -n "${failed:-}" ]; then
  echo "a shard failed; see $RESULTS/shard-*.log" >&2
  exit 6
fi
