package dev.swarmsim.simulator.kube.wire;

import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.function.LongSupplier;

/** The clocks of a simulated process. After {@link #stop}, none of these timers fires. */
public final class ProcessTimers implements Timers {
  /** The date of virtual time 0, in nanoseconds since 1970. */
  public static final long EPOCH_NANOS = VirtualClock.EPOCH.getEpochSecond() * Times.SECOND;

  private final SimProcess process;
  private final Timers routine = new RoutineTimers();
  private boolean stopped;

  public ProcessTimers(SimProcess process) {
    this.process = process;
  }

  public void stop() {
    stopped = true;
  }

  @Override
  public long dateNanos() {
    return EPOCH_NANOS + process.wallNanos();
  }

  @Override
  public long monotonicNanos() {
    return process.nowNanos();
  }

  @Override
  public Runnable after(long delayNanos, Runnable task) {
    return process.after(delayNanos, unlessStopped(task))::cancel;
  }

  @Override
  public Runnable poll(long delayNanos, LongSupplier steadyNanos, Runnable task) {
    return process.routineAfter(
            delayNanos,
            () -> stopped ? Long.MAX_VALUE : steadyNanos.getAsLong(),
            unlessStopped(task))
        ::cancel;
  }

  @Override
  public Timers routine() {
    return routine;
  }

  private Runnable unlessStopped(Runnable task) {
    return () -> {
      if (!stopped) {
        task.run();
      }
    };
  }

  private final class RoutineTimers implements Timers {
    @Override
    public long dateNanos() {
      return ProcessTimers.this.dateNanos();
    }

    @Override
    public long monotonicNanos() {
      return process.routineNanos();
    }

    @Override
    public Runnable after(long delayNanos, Runnable task) {
      return process.after(delayNanos, unlessStopped(task)).routine()::cancel;
    }
  }
}
