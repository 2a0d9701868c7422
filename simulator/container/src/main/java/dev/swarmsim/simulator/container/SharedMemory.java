package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.base.time.EventQueue;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * The memory of one machine, which its containers share, and the kernel's OOM killer.
 *
 * <p>When the containers together need more than there is, the kernel kills the one with the
 * highest badness: its memory, plus a thousandth of the machine's for each point of {@code
 * oom_score_adj} (Linux, {@code mm/oom_kill.c}). That need not be the one that grows. There is no
 * swap, and the system itself uses nothing. A container that fills the machine alone has a {@link
 * PlannedExit}.
 */
public final class SharedMemory {
  private static final long NEVER_KILLED = -1000;
  private static final long HORIZON_NANOS = Long.MAX_VALUE / 8;

  /**
   * Why the kernel killed a container.
   *
   * @param neededBytes what all containers needed together
   */
  public record Kill(long victimBytes, int containers, long neededBytes, long totalBytes) {}

  private final EventQueue queue;
  private final LongSupplier totalBytes;
  private final Map<ContainerExit, MemoryUse> users = new LinkedHashMap<>();
  private Optional<EventQueue.Scheduled> next = Optional.empty();

  public SharedMemory(EventQueue queue, LongSupplier totalBytes) {
    this.queue = queue;
    this.totalBytes = totalBytes;
  }

  void add(ContainerExit container, MemoryUse use) {
    users.put(container, use);
    plan();
  }

  void remove(ContainerExit container) {
    if (users.remove(container) != null) {
      plan();
    }
  }

  /** Schedules the next kill. Call it when the machine's memory has changed. */
  public void plan() {
    next.ifPresent(EventQueue.Scheduled::cancel);
    next = Optional.empty();
    long low = queue.nowNanos();
    long high = low + HORIZON_NANOS;
    if (users.size() < 2 || neededAt(high) <= totalBytes.getAsLong()) {
      return;
    }
    while (low < high) {
      long middle = low + (high - low) / 2;
      if (neededAt(middle) > totalBytes.getAsLong()) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    next = Optional.of(queue.at(low, this::kill));
  }

  private long neededAt(long nanos) {
    long sum = 0;
    for (MemoryUse use : users.values()) {
      sum = Math.min(Long.MAX_VALUE / 2, sum + use.bytesAt(nanos));
    }
    return sum;
  }

  private void kill() {
    long now = queue.nowNanos();
    long total = totalBytes.getAsLong();
    users.keySet().stream()
        .filter(container -> container.oomScoreAdjustment() > NEVER_KILLED)
        .max(
            Comparator.comparingLong(container ->
                users.get(container).bytesAt(now)
                    + container.oomScoreAdjustment() * (total / 1000)))
        .ifPresent(victim ->
            victim.killForMemory(
                new Kill(users.get(victim).bytesAt(now), users.size(), neededAt(now), total)));
  }
}
