#!/usr/bin/env bash
# Usage: kubectl-case.sh HARNESS CASE
# Runs a case of scripts/kubernetes, and leaves its commands, pauses and faults to KubectlCase.java.
# A request on the output is a number of fields and the fields. Each field ends with a zero byte, as in a response.
# shellcheck disable=SC1090,SC2317,SC2329 # The arguments name the files, which call these functions.
exec 3>&1 4<&0 >/dev/null 2>&1 </dev/null
export LOCK=$PWD/lock REC=$PWD SIMULATED=''

request() {
  local code out err
  # Some cases run commands in the background.
  until mkdir "$LOCK" 2>/dev/null; do [ -d "$REC" ] || exit; done
  printf '%s\0' $# "$@" >&3
  IFS= read -r -d '' -u 4 code && IFS= read -r -d '' -u 4 out && IFS= read -r -d '' -u 4 err
  rmdir "$LOCK"
  printf %s "$out"
  printf %s "$err" >&2
  return "${code:-1}"
}
export -f request

# A program on the path, so that neither timeout nor xargs can start a real kubectl.
mkdir bin work
cat >bin/kubectl <<'END'
#!/usr/bin/env bash
if [[ " $* " = *' - '* ]]; then set -- "$@" '<<<' "$(cat)"; fi
request kubectl "$PWD" "$@"
END
chmod +x bin/kubectl
PATH=$PWD/bin:$PATH

source "$1"
_run() { "${@:2}"; }
idle() { request idle "$1"; }
fault() { request "$@"; }
watching() { wait; }
# The background commands have ended by then.
kill() { :; }
wait_for() {
  local pause
  for ((pause = 1; pause < 2 * $1; pause *= 2)); do
    "${@:2}" && return
    idle $pause
  done
}

cd work || exit
source "$2"
wait
