package dev.swarmsim.simulator.machine.disk;

import dev.swarmsim.simulator.base.time.MeanDuration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;

/** Active faults of one disk, and counters of their effects. */
public final class DiskFaultState {
  private static final long UNLIMITED = Long.MAX_VALUE;

  private final List<Runnable> waiting = new ArrayList<>();
  private final List<Runnable> lagging = new ArrayList<>();
  private double machineSlowness = 1;
  private double ownSlowness = 1;
  private Optional<ToLongFunction<RandomGenerator>> latency = Optional.empty();
  private long meanLatencyNanos;
  private long capacityBytes = UNLIMITED;
  private int failingWrites;
  private int failingSyncs;
  private int failingCalls;
  private Optional<RandomGenerator> misdirection = Optional.empty();
  private boolean stalled;
  private boolean delaysSuspended;
  private long slowed;
  private long failed;
  private long waited;
  private String misdirected = "";
  private Runnable changed = () -> {};

  DiskFaultState() {}

  /** Sets the callback that follows the start and the end of each fault that hinders writes. */
  public void onChange(Runnable callback) {
    changed = callback;
  }

  /** Sets the slowdown factor of the whole machine; 1 is normal. */
  void machineSlowness(double factor) {
    if (!(factor >= 0)) {
      throw new IllegalArgumentException("the slowdown factor must be 0 or more, not " + factor);
    }
    machineSlowness = factor;
    changed.run();
    notifyIfRecovered();
  }

  /** Sets the slowdown factor of the disk alone; 1 is normal. */
  public void slowness(double factor) {
    ownSlowness = factor;
    changed.run();
    notifyIfRecovered();
  }

  /**
   * Registers a callback for the end of the slowdown, so that slowed syncs can complete then. Does
   * nothing if the disk is not slow.
   */
  public void onSlowdownEnd(Runnable quick) {
    if (isSlow()) {
      lagging.add(quick);
    }
  }

  /** Returns whether a fault slows the disk or its machine. */
  public boolean isSlow() {
    return !delaysSuspended && (slowdown() > 1 || latency.isPresent());
  }

  /**
   * Lets a slow or stalled disk work normally, or ends that. Its faults stay, and can begin and end
   * meanwhile.
   */
  public void suspendDelays(boolean suspended) {
    delaysSuspended = suspended;
    stall(stalled);
    notifyIfRecovered();
  }

  /** Returns whether a fault slows or stalls it, even if that is suspended. */
  public boolean hasDelays() {
    return stalled || machineSlowness * ownSlowness > 1 || latency.isPresent();
  }

  /** Returns the last argument of {@link #suspendDelays}. */
  public boolean areDelaysSuspended() {
    return delaysSuspended;
  }

  /** Replaces the disk's usual latency, before any factor; empty to end that. */
  public void latency(Optional<ToLongFunction<RandomGenerator>> replacement) {
    latency = replacement;
    meanLatencyNanos = replacement.map(MeanDuration::of).orElse(0L);
    slowness(ownSlowness);
  }

  ToLongFunction<RandomGenerator> latencyOr(ToLongFunction<RandomGenerator> usual) {
    return isSlow() ? latency.orElse(usual) : usual;
  }

  long meanLatencyOr(long usualNanos) {
    return isSlow() && latency.isPresent() ? meanLatencyNanos : usualNanos;
  }

  double slowdown() {
    return delaysSuspended ? 1 : machineSlowness * ownSlowness;
  }

  /** Returns whether the next write, or its sync, gets an error. */
  public boolean failsNextCall() {
    return failingWrites > 0 || failingSyncs > 0 || failingCalls > 0;
  }

  private void notifyIfRecovered() {
    if (!isSlow()) {
      runAndClear(lagging);
    }
  }

  /** Makes the next {@code times} writes fail without writing anything. */
  public void failWrites(int times) {
    failingWrites = times;
    changed.run();
  }

  /** Makes the next {@code times} syncs fail. */
  public void failSyncs(int times) {
    failingSyncs = times;
    changed.run();
  }

  /** Makes the next {@code times} writes or syncs fail. */
  public void failCalls(int times) {
    failingCalls = times;
    changed.run();
  }

  /** Cancels pending write and sync failures. */
  public void failNothing() {
    failingWrites = 0;
    failingSyncs = 0;
    failingCalls = 0;
    changed.run();
  }

  /** Limits the total size of all files. */
  public void capacity(long bytes) {
    capacityBytes = bytes;
    changed.run();
  }

  /** Removes the capacity limit. */
  public void removeCapacityLimit() {
    capacityBytes = UNLIMITED;
    changed.run();
  }

  /** Misdirects the next write to a random offset in its file. */
  public void misdirect(RandomGenerator random) {
    misdirection = Optional.of(random);
  }

  /** Stalls the disk: no sync completes until {@link #release}. */
  public void stall() {
    stall(true);
  }

  /** Ends a stall and runs the waiting callbacks. */
  public void release() {
    stall(false);
  }

  private void stall(boolean value) {
    stalled = value;
    changed.run();
    if (!stalled()) {
      runAndClear(waiting);
    }
  }

  private static void runAndClear(List<Runnable> callbacks) {
    List<Runnable> due = List.copyOf(callbacks);
    callbacks.clear();
    due.forEach(Runnable::run);
  }

  /** Returns whether the disk is stalled. */
  public boolean stalled() {
    return stalled && !delaysSuspended;
  }

  /** Registers a callback for the end of the stall. */
  public void await(Runnable resumed) {
    waited++;
    waiting.add(resumed);
  }

  /** Returns the number of slowed syncs. */
  public long slowed() {
    return slowed;
  }

  /** Returns the number of failed calls. */
  public long failed() {
    return failed;
  }

  /** Returns the number of syncs that waited during a stall. */
  public long waited() {
    return waited;
  }

  /** Describes the last misdirected write; empty if there was none. */
  public String misdirected() {
    return misdirected;
  }

  // ---- Called by the disk

  double factor() {
    double factor = slowdown();
    if (isSlow()) {
      slowed++;
    }
    return factor;
  }

  boolean failsWrite() {
    if (failingWrites > 0) {
      failingWrites--;
      changed.run();
      failed++;
      return true;
    }
    return failsCall();
  }

  boolean failsSync() {
    if (failingSyncs > 0) {
      failingSyncs--;
      changed.run();
      failed++;
      return true;
    }
    return failsCall();
  }

  private boolean failsCall() {
    if (failingCalls > 0) {
      failingCalls--;
      changed.run();
      failed++;
      return true;
    }
    return false;
  }

  /** Returns whether the disk has a capacity limit. */
  public boolean limited() {
    return capacityBytes != UNLIMITED;
  }

  /** Returns by how many bytes a write would exceed the capacity. */
  long missing(long usedBytes, long growth) {
    long missing = usedBytes + growth - capacityBytes;
    if (missing > 0) {
      failed++;
    }
    return missing;
  }

  /** Returns the offset to which a write is misdirected; empty for a normal write. */
  Optional<Integer> misdirectedOffset(String path, long offset, int bytes, int fileBytes) {
    if (misdirection.isEmpty() || fileBytes < bytes) {
      return Optional.empty();
    }
    int elsewhere = misdirection.get().nextInt(fileBytes - bytes + 1);
    misdirection = Optional.empty();
    misdirected =
        "%d bytes for byte %d of %s went to byte %d".formatted(bytes, offset, path, elsewhere);
    return Optional.of(elsewhere);
  }

  /** Drops the waiting callbacks after a power loss. */
  void crashed() {
    waiting.clear();
    lagging.clear();
  }

  /** Clears all disk faults. */
  public void clear() {
    removeCapacityLimit();
    failNothing();
    misdirection = Optional.empty();
    // Waiting operations resume immediately, so the other faults must be cleared first.
    release();
    slowness(1);
    latency(Optional.empty());
  }
}
