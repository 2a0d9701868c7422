package dev.swarmsim.sweep;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Decides how long a run waits for the program and the cluster: a state machine without a clock.
 *
 * <p>It counts three times. <em>Real time</em> is an argument, and only the timeouts use it.
 * <em>Waited time</em> grows with each tick, but more slowly while the program computes, so that a
 * busy machine does not look like a program at rest. The cluster's <em>virtual time</em> follows
 * waited time, {@link #SPEED} times as fast while the cluster has work.
 */
final class Waiting {
  static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The virtual time in which an orchestrator reacts to a change. */
  static final long REACTION_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The same with a margin for its periodic work, and for its recovery from an outage. */
  private static final long LATE_REACTION_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * The virtual time that an orchestrator gets for unfinished work: more than Kubernetes takes to
   * evict a pod.
   */
  private static final long WORK_NANOS = TimeUnit.MINUTES.toNanos(6);

  private static final int SPEED = 20;
  private static final int BUSY_DIVISOR = 4;

  /** The factor by which the patience grows where a wrong guess would decide the verdict. */
  private static final int LONG_PATIENCE = 3;

  /** The program's most significant request during a tick. */
  enum Write {
    NONE,
    /** A write that was rejected, is still open, or repeats an earlier one. */
    SENT,
    ACCEPTED
  }

  /** What has not happened within the timeout. */
  enum Timeout {
    CONNECTION,
    RESUMPTION,
    END_OF_SCRIPT,
    REST_OF_PROGRAM,
    REST_OF_CLUSTER
  }

  /**
   * The cluster at one time.
   *
   * @param working whether the orchestrator has unfinished work
   * @param inOutage whether it may still suffer from the trial's loss of the quorum
   * @param watchBehind whether the trial holds back events
   */
  record ClusterState(boolean working, boolean inOutage, boolean watchBehind) {}

  private final Supervisor.Mode mode;
  private final long patienceNanos;
  private final long longestPauseNanos;
  private final long timeoutNanos;
  private Supervisor.State program = Supervisor.State.STOPPED;
  private boolean slow;

  /** The real time of the program's latest start. */
  private long startedNanos;

  /** The real time by which the phase must have come to rest. */
  private long deadlineNanos;

  private boolean wroteAfterDeadline;

  /** Whether the trial's fault belongs to this phase. */
  private boolean disturbed;

  /** Whether a step of this phase was a fault, whose effects may begin only after minutes. */
  private boolean faultyStep;

  /** The waited time of the present tick. */
  private long tickNanos;

  /** The waited time since the last change. */
  private long quietNanos;

  /** The waited time for which events have been held back. */
  private long behindNanos;

  /** The virtual time since the last step or write. */
  private long workedNanos;

  /**
   * @param patient whether the program gets the long patience to repair a difference
   */
  Waiting(Supervisor.Mode mode, long patienceNanos, long timeoutNanos, boolean patient) {
    this.mode = mode;
    this.patienceNanos = patienceNanos;
    this.longestPauseNanos = patient ? LONG_PATIENCE * patienceNanos : patienceNanos;
    this.timeoutNanos = timeoutNanos;
  }

  void phaseBegan(long nowNanos, boolean hasFault) {
    renewDeadline(nowNanos);
    disturbed = hasFault;
    faultyStep = false;
    behindNanos = 0;
  }

  void stepBegan(boolean isFault) {
    quietNanos = 0;
    workedNanos = 0;
    faultyStep |= isFault;
  }

  void stepsEnded() {
    quietNanos = 0;
  }

  void programStarted(long nowNanos) {
    program = Supervisor.State.STARTING;
    startedNanos = nowNanos;
    quietNanos = 0;
    renewDeadline(nowNanos);
  }

  void faultFired(long nowNanos) {
    disturbed = true;
    quietNanos = 0;
    renewDeadline(nowNanos);
  }

  void clusterAdvanced(long virtualNanos) {
    workedNanos += virtualNanos;
  }

  /** Begins a tick, and returns the virtual time by which to advance the cluster. */
  long beginTick(long nowNanos, Supervisor.State state, boolean busy, ClusterState cluster) {
    // Connecting, ending and coming to rest each get the whole timeout.
    boolean ended = program.isRunning() && !state.isRunning();
    if (program.isOnItsWay() || isScriptRunning() || ended) {
      renewDeadline(nowNanos);
    }
    program = state;
    boolean starting = state == Supervisor.State.STARTING;
    tickNanos = busy ? TICK_NANOS / BUSY_DIVISOR : TICK_NANOS;
    quietNanos = state.isOnItsWay() || ended || cluster.inOutage() ? 0 : quietNanos + tickNanos;
    if (cluster.inOutage()) {
      workedNanos = 0;
    }
    // Otherwise the cluster waits for the program, and the timeout of a step must not come early.
    boolean clustersTurn = !starting && (workedNanos < REACTION_NANOS || hasWork(cluster));
    return clustersTurn ? tickNanos * SPEED : tickNanos;
  }

  /**
   * Ends a tick, and returns the timeout that has expired.
   *
   * @param changed whether the cluster's objects have changed during the tick
   */
  Optional<Timeout> endTick(long nowNanos, Write write, boolean changed, ClusterState cluster) {
    behindNanos = cluster.watchBehind() && !program.isOnItsWay() ? behindNanos + tickNanos : 0;
    if (write == Write.ACCEPTED && (changed || mode == Supervisor.Mode.SCRIPT)) {
      workedNanos = 0;
    }
    // Later changes without a write are those of containers that keep failing.
    boolean restless = changed && (workedNanos < WORK_NANOS || !cluster.working());
    if (restless) {
      slow |= quietNanos > patienceNanos * 2 / 3;
      quietNanos = 0;
    }
    boolean overdue = nowNanos - deadlineNanos > 0;
    wroteAfterDeadline |= overdue && write != Write.NONE;

    boolean late = nowNanos - startedNanos > timeoutNanos;
    if (late && program == Supervisor.State.STARTING) {
      return Optional.of(Timeout.CONNECTION);
    } else if (late && program == Supervisor.State.RESUMING) {
      return Optional.of(Timeout.RESUMPTION);
    } else if (late && isScriptRunning()) {
      return Optional.of(Timeout.END_OF_SCRIPT);
    } else if (restless && wroteAfterDeadline) {
      return Optional.of(Timeout.REST_OF_PROGRAM);
    } else if (restless && overdue && workedNanos >= WORK_NANOS) {
      // The cluster gets its virtual time, however long the machine takes to simulate it.
      return Optional.of(Timeout.REST_OF_CLUSTER);
    }
    return Optional.empty();
  }

  /** Returns whether the cluster has work for which it still gets time. */
  boolean hasWork(ClusterState cluster) {
    return workedNanos < WORK_NANOS && (faultyStep || cluster.working());
  }

  /** Returns whether to keep waiting for a step that has not ended. */
  boolean awaitsStep(ClusterState cluster) {
    return quietNanos < longestPauseNanos
        || hasWork(cluster)
        || (!program.isRunning() && workedNanos < WORK_NANOS);
  }

  /**
   * Returns whether to release a watch that is behind. It stays behind until the program has acted
   * on its old view. If that does no visible harm, it stays so during the next steps.
   *
   * @param manyWrites whether the program has written far more than without a fault
   * @param mayLast whether further steps follow, and no harm is visible
   */
  boolean releasesWatch(boolean manyWrites, BooleanSupplier mayLast) {
    if (quietNanos < patienceNanos / 3) {
      // An old view can keep a correct program busy: it recreates what the garbage collector
      // deletes.
      return hasLaggedEnough(manyWrites);
    }
    return mode == Supervisor.Mode.SCRIPT || !mayLast.getAsBoolean();
  }

  /**
   * Returns whether the program has had its whole patience to act on an old view, or has done
   * plenty.
   */
  boolean hasLaggedEnough(boolean manyWrites) {
    return behindNanos >= patienceNanos || manyWrites;
  }

  /** Returns whether the program has had enough time to act, while there is no baseline. */
  boolean isQuietInCleanRun(boolean watches) {
    // A program without a watch may be a script that sleeps, or may poll slowly.
    boolean unsure = mode == Supervisor.Mode.UNKNOWN && program.isRunning() && !watches;
    return !isScriptRunning() && quietNanos >= (unsure ? LONG_PATIENCE : 1) * patienceNanos;
  }

  /**
   * Returns whether the program has had enough time to act.
   *
   * @param differs whether a difference is left that the program could repair; costly, so asked
   *     only if needed
   * @param watchesAsUsual whether all watches of the baseline are open, and none is behind
   */
  boolean isQuietInTrial(BooleanSupplier differs, boolean watchesAsUsual, boolean lastPhase) {
    if (isScriptRunning() || quietNanos < 2 * TICK_NANOS) {
      return false;
    } else if (differs.getAsBoolean()) {
      return quietNanos >= longestPauseNanos;
    } else if (disturbed || !watchesAsUsual) {
      // With the right objects, only a retry after the fault can still do harm.
      return quietNanos >= patienceNanos;
    }
    return !lastPhase || quietNanos >= patienceNanos / 3;
  }

  /**
   * Returns the virtual time to skip while the program is quiet, or 0 if the phase is at rest.
   *
   * @param gapNanos the virtual time until the scenario's next step; negative after it
   * @param matches whether there is a baseline, and the objects match it
   */
  long nextSkipNanos(long gapNanos, boolean matches, ClusterState cluster) {
    if (matches && !faultyStep && gapNanos <= LATE_REACTION_NANOS) {
      return Math.max(0, gapNanos);
    } else if (gapNanos <= 0 && workedNanos >= LATE_REACTION_NANOS && !hasWork(cluster)) {
      return 0;
    }
    return Math.clamp(gapNanos / 4, 2 * REACTION_NANOS, WORK_NANOS);
  }

  /** Returns whether a change has come after a pause of nearly the patience. */
  boolean wasSlow() {
    return slow;
  }

  private boolean isScriptRunning() {
    return mode == Supervisor.Mode.SCRIPT && program.isRunning();
  }

  private void renewDeadline(long nowNanos) {
    deadlineNanos = nowNanos + timeoutNanos;
    wroteAfterDeadline = false;
  }
}
