package dev.swarmsim.simulator.world.node;

import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.net.NodeGate;
import dev.swarmsim.simulator.time.EventQueue;
import dev.swarmsim.simulator.time.LocalClock;
import dev.swarmsim.simulator.time.VirtualClock;
import java.util.concurrent.CompletableFuture;

/**
 * The process of a daemon.
 *
 * @deprecated an internal type; it delegates to {@link SimProcess}
 */
@Deprecated
public final class DaemonProcess implements VirtualClock {
  private final SimProcess process;

  public DaemonProcess(EventQueue queue, LocalClock clock, NodeGate gate) {
    this(new SimProcess(Machine.DAEMON, queue, clock, gate));
  }

  DaemonProcess(SimProcess process) {
    this.process = process;
  }

  SimProcess process() {
    return process;
  }

  @Override
  public long nowNanos() {
    return process.nowNanos();
  }

  @Override
  public long wallNanos() {
    return process.wallNanos();
  }

  public long wallOffsetNanos() {
    return process.wallOffsetNanos();
  }

  public boolean paused() {
    return process.paused();
  }

  public void onPause(Runnable onStart, Runnable onEnd) {
    process.onPause(onStart, onEnd);
  }

  public EventQueue.Scheduled at(long timeNanos, Runnable task) {
    return process.at(timeNanos, task);
  }

  public void clockChanged() {
    process.clockChanged();
  }

  public long heldUp() {
    return process.heldUp();
  }

  public EventQueue.Scheduled after(long delayNanos, Runnable task) {
    return process.after(delayNanos, task);
  }

  public EventQueue.Scheduled afterVirtual(long delayNanos, Runnable task) {
    return process.afterVirtual(delayNanos, task);
  }

  public void run(Runnable task) {
    process.run(task);
  }

  @Override
  public CompletableFuture<Void> sleep(long delayNanos) {
    return process.sleep(delayNanos);
  }
}
