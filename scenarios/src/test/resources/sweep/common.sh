# shellcheck shell=bash
# Functions for the scripts in this directory. They have no planted bug.

version=${1:-}

# Succeeds if the script runs as its corrected version.
fixed() {
  [ "$version" = fixed ]
}

# Retries a command until it succeeds.
retry() {
  until "$@"; do sleep 0.25; done
}

# Runs a command, and ignores an error that matches the regular expression in the first argument.
ignore() {
  local pattern=$1 output
  shift
  if output=$("$@" 2>&1); then return; fi
  echo "$output" >&2
  [[ $output =~ $pattern ]]
}

# Updates a Swarm service unless its container specification already contains a text: update_once SERVICE TEXT OPTION...
# A repeated update would overwrite the specification that a rollback restores.
update_once() {
  local service=$1 text=$2 spec
  shift 2
  spec=$(docker service inspect --format '{{json .Spec.TaskTemplate.ContainerSpec}}' "$service") || return
  [[ $spec = *"$text"* ]] || docker service update --detach --no-resolve-image "$@" "$service"
}
