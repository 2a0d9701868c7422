# Starts the JVM. Sourced by ./swarmsim and by the launcher of the packages, which set:
#   java   the java command
#   jar    the program
#   cache  an AOT cache; the JVM ignores one that does not fit
# shellcheck shell=sh disable=SC2154

# A search spends its first minutes waiting for the optimising compiler. Less inlining shortens that
# wait by a minute; fully compiled code is up to a sixth slower. More compiler threads shorten it too, but delay a
# search of seconds. Tried without gain: a small young generation, a larger first heap, compact headers,
# type profiles, prefetching, no tiers, no uncommon traps, no loop optimisations, other thresholds.
# An AOT cache trained on a campaign saves about 6 s of each search, and takes 40 s to write.
search='-XX:FreqInlineSize=80 -XX:InlineSmallCode=700 -XX:MaxInlineLevel=8'
# Huge pages gain a twentieth. Only Linux has the option.
huge_pages=
[ ! -d /sys/kernel/mm/transparent_hugepage ] || huge_pages=-XX:+UseTransparentHugePages
search="$search $huge_pages"

# A single run ends before the optimising compiler pays for itself.
# Doubled compile thresholds save a twelfth of its CPU time; higher ones only delay the verdict.
# Less inlining saves a twentieth of one run, but delays a directory of them by a quarter.
# Tried without gain: a cache at a fixed address, Netty without JFR or pools, eager compilation.
# Pattern switches and record methods without invokedynamic save a fourteenth, too little to rewrite class files.
short='-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=2'

# A search may be short too. It starts this launcher again if it is not; see JitChoice.
# That reads its scenarios twice, which a pipe does not allow.
work=${1:-help}
case "${SWARMSIM_LONG_SEARCH:-}$*" in
  *' --time'* | */dev/* | */proc/*) ;;
  'fuzz '*--seeds* | 'shrink '* | 'cause '*) work=undecided ;;
  'quorum '*[7-9]*) ;;
  'quorum '*) work=short ;;
esac
launcher=
case $work in
  undecided) tuning="$short $huge_pages" launcher=-Dswarmsim.launcher=$0 ;;
  fuzz | cause) tuning="$search -XX:CICompilerCount=6" ;;
  reboots | shrink | survive | sweep) tuning=$search ;;
  quorum | serve) tuning= ;;
  run | report) tuning="$short $huge_pages" ;;
  *) tuning=$short ;;
esac

# The copy of a large cluster stays in memory. These options avoid the full collections that each take seconds then.
case "$* " in
  import\ * | *.cluster\ *) tuning="$tuning -XX:InitialRAMPercentage=8 -XX:ReservedCodeCacheSize=240m -XX:MetaspaceSize=256m $huge_pages" ;;
esac

# The JVM rejects two collectors, and an AOT cache together with options for class archives.
collector=-XX:+UseSerialGC
user_options="${SWARMSIM_JVM:-} ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}"
case $user_options in *+UseG1GC* | *+UseParallelGC* | *+UseZGC* | *+UseShenandoahGC*) collector= ;; esac
case $user_options in *-Xshare:* | *SharedArchiveFile*) cache= ;; esac

classes=
if [ -s "$cache" ]; then
  classes=-XX:AOTCache=$cache
  # The cache also records that a short run needed no optimising compiler. A campaign that
  # follows this record is a third slower in its first minute; shorter searches are faster.
  [ "$work" != fuzz ] || tuning="$tuning -XX:+UnlockDiagnosticVMOptions -XX:-AOTReplayTraining"
fi

terminals=
[ -t 0 ] && terminals=in
[ -t 1 ] && terminals=$terminals,out
[ -t 2 ] && terminals=$terminals,err

# Follow-up commands are printed with the short name if that finds this launcher.
name=$0
[ "$(command -v swarmsim || true)" = "$0" ] && name=swarmsim

# shellcheck disable=SC2086
exec "$java" $collector $tuning ${classes:+"$classes"} ${launcher:+"$launcher"} -Xlog:disable \
  -Dswarmsim.command="$name" -Dswarmsim.terminals="$terminals" ${SWARMSIM_JVM:-} -jar "$jar" "$@"
