package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A script's time since its start: sleeps, and what interrupts them. On a machine, {@link
 * ShellLine} waits instead.
 */
final class ShellClock {
  /** Exit status of an interrupted command: 128 + SIGINT. */
  private static final int INTERRUPTED = 130;

  /** Exit status of a wait that a trap interrupts: 128 + SIGTERM. */
  private static final int TERMINATED = 143;

  private final Shell shell;

  /** When each background job ends, by its process ID. */
  private final Map<String, Long> jobs = new TreeMap<>();

  private int lastJob;
  private long untilNanos;
  private long deadlineNanos = Long.MAX_VALUE;
  private long nanos;
  private long wakesNanos = Long.MAX_VALUE;
  private String child = "";

  ShellClock(Shell shell, long untilNanos) {
    this.shell = shell;
    this.untilNanos = untilNanos;
  }

  long nanos() {
    return nanos;
  }

  /** Returns the script's current time as absolute virtual time. */
  long nowNanos() {
    return shell.line().isPresent()
        ? shell.line().get().machine().nowNanos()
        : shell.context().startedAtNanos() + nanos;
  }

  long wakesNanos() {
    return wakesNanos;
  }

  /** Returns the command line given to {@link #runs}; empty once the wait has ended. */
  String child() {
    return child;
  }

  /** Records the child process that the shell is about to wait for. */
  void runs(String command) {
    child = command;
  }

  /** Returns whether there is neither a time limit nor a pending trap. */
  boolean unbounded() {
    return untilNanos == Long.MAX_VALUE && !hasDeadline() && !shell.trap().isSet();
  }

  boolean hasDeadline() {
    return deadlineNanos != Long.MAX_VALUE;
  }

  /** Runs a command, and interrupts it after a time. The outcome is then {@code late}. */
  ControlFlow limited(long forNanos, Supplier<ControlFlow> command, Supplier<ControlFlow> late) {
    long outerNanos = deadlineNanos;
    long dueNanos = nowNanos() + forNanos;
    Runnable cancel;
    if (shell.line().isPresent()) {
      ShellLine line = shell.line().get();
      cancel = line.machine().after(forNanos, line::interrupt);
    } else {
      deadlineNanos = Math.min(outerNanos, after(forNanos));
      cancel = () -> deadlineNanos = outerNanos;
    }
    return shell
        .continuation()
        .then(
            command.get(),
            flow -> {
              cancel.run();
              return flow == ControlFlow.INTERRUPTED && nowNanos() >= dueNanos ? late.get() : flow;
            });
  }

  /** Continues the suspended wait, with a later limit. */
  ControlFlow wake(long laterNanos) {
    long goalNanos = wakesNanos;
    wakesNanos = Long.MAX_VALUE;
    untilNanos = laterNanos;
    return waitUntil(goalNanos);
  }

  /** Sleeps for a duration. */
  ControlFlow sleep(long forNanos) {
    return shell.line().isPresent()
        ? shell.line().get().sleep(forNanos)
        : waitUntil(after(forNanos));
  }

  private long after(long forNanos) {
    return forNanos > Long.MAX_VALUE - nanos ? Long.MAX_VALUE : nanos + forNanos;
  }

  /** Starts a sleep in the background. */
  ControlFlow startJob(long forNanos) {
    jobs.values().removeIf(endNanos -> endNanos <= nanos);
    lastJob = Math.max(lastJob, shell.context().pid() + 5) + 1;
    jobs.put(Integer.toString(lastJob), after(forNanos));
    return shell.ended(0);
  }

  /** Returns the process ID of the latest job; 0 if there was none. */
  int lastJob() {
    return lastJob;
  }

  /** Waits for the jobs with some process IDs, or for all. Unlike a sleep, a trap interrupts it. */
  ControlFlow awaitJobs(List<String> ids) {
    long endNanos =
        (ids.isEmpty() ? jobs.keySet() : ids)
            .stream().mapToLong(id -> jobs.getOrDefault(id, 0L)).reduce(nanos, Math::max);
    long signalNanos = Math.max(nanos, shell.trap().dueNanos());
    var _ = shell.ended(signalNanos < endNanos ? TERMINATED : 0);
    return waitUntil(Math.min(signalNanos, endNanos));
  }

  /**
   * Waits until a time since the start, unless Ctrl-C interrupts.
   *
   * @param goalNanos {@code Long.MAX_VALUE} to wait forever
   */
  ControlFlow waitUntil(long goalNanos) {
    if (goalNanos > deadlineNanos) {
      return shell.continuation().ifNext(waitUntil(deadlineNanos), () -> ControlFlow.INTERRUPTED);
    }
    OptionalLong interrupt = shell.stdin().interruptedBefore(goalNanos);
    if (interrupt.isPresent()) {
      advanceTo(interrupt.getAsLong());
      shell.ended(INTERRUPTED);
      return ControlFlow.INTERRUPTED;
    }
    if (goalNanos == Long.MAX_VALUE || goalNanos > untilNanos) {
      wakesNanos = goalNanos;
      return ControlFlow.SUSPENDED;
    }
    advanceTo(goalNanos);
    child = "";
    // A shell runs a trap only after the foreground command has finished.
    ControlFlow flow = shell.trap().fire(nanos).map(shell::run).orElse(ControlFlow.NEXT);
    return shell
        .continuation()
        .then(flow, outcome -> outcome == ControlFlow.NEXT ? shell.ended(0) : outcome);
  }

  private void advanceTo(long goalNanos) {
    if (goalNanos > nanos) {
      nanos = goalNanos;
      shell.work().timePassed();
    }
    shell.tree().advanceTo(nowNanos());
  }
}
