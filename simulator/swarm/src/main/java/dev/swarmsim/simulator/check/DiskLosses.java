package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.Input;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.quorum.QuorumRule;
import dev.swarmsim.simulator.machine.check.Fingerprints;
import dev.swarmsim.simulator.machine.check.PerNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Tracks synced log entries that members have lost: entries that were durable but are missing after
 * a restart.
 *
 * <p>Demoting and promoting a manager is not a loss: it joins as a new member, and the group has
 * agreed to remove the old one.
 */
final class DiskLosses {
  private record Write(long number, long firstIndex, long lastIndex) {}

  /** An inclusive range of lost log indexes. */
  private record Lost(long first, long last) {}

  private static final class Disk {
    private final Deque<Write> underway = new ArrayDeque<>();
    private final List<Lost> forgotten = new ArrayList<>();
    private Fingerprints log;
    private long safeIndex;

    /** Returns the last index that must survive a crash, excluding entries being overwritten. */
    long promisedIndex() {
      return underway.stream()
          .mapToLong(write -> write.firstIndex() - 1)
          .reduce(safeIndex, Math::min);
    }

    boolean forgot(long index) {
      return forgotten.stream().anyMatch(lost -> lost.first() <= index && index <= lost.last());
    }
  }

  private final SharedHistory shared;
  // Looked up only, or iterated to count: the order does not matter.
  private final Map<MemberId, Disk> disks = new HashMap<>();

  /** The disk of the member that started last on each node. */
  private final PerNode<Disk> current;

  DiskLosses(SharedHistory shared) {
    this.current = shared.raft().perNode();
    this.shared = shared;
  }

  /** Compares a starting member's recovered log with what it had synced. */
  void started(MemberStart start) {
    Disk disk = disks.computeIfAbsent(start.member(), _ -> new Disk());
    current.put(start.node(), disk);
    Fingerprints found = shared.raft().log(start.node());
    if (disk.log != null) {
      long promised = disk.promisedIndex();
      disk.safeIndex = recoveredIndex(disk.log, found, promised);
      if (disk.safeIndex < promised) {
        disk.forgotten.add(new Lost(disk.safeIndex + 1, promised));
      }
    }
    disk.log = found;
    disk.underway.clear();
  }

  /**
   * Returns the last synced index that was recovered. Entries covered by a snapshot count as
   * recovered.
   */
  private static long recoveredIndex(Fingerprints before, Fingerprints found, long promised) {
    long index = Math.min(promised, found.lastIndex());
    long known = Math.max(before.baseIndex(), found.baseIndex());
    while (index > known && before.term(index) != found.term(index)) {
      index--;
    }
    return index;
  }

  void stepped(MemberStep step) {
    if (step.input() instanceof Input.Persisted persisted) {
      safe(current.get(step.node()), persisted.number());
    }
    List<Entry> entries = step.withoutGroup().entries();
    if (!entries.isEmpty()) {
      long number = step.withoutGroup().write().orElseThrow().number();
      current
          .get(step.node())
          .underway
          .add(new Write(number, entries.getFirst().index(), entries.getLast().index()));
    }
  }

  private static void safe(Disk disk, long number) {
    while (!disk.underway.isEmpty() && disk.underway.peek().number() <= number) {
      disk.safeIndex = disk.underway.remove().lastIndex();
    }
  }

  /**
   * Returns whether so many disks lost an entry that two quorums need not share a member that has
   * it. The group may then lose the entry even though it was committed.
   */
  boolean explainsLossOf(long index) {
    long forgetful = disks.values().stream().filter(disk -> disk.forgot(index)).count();
    int voters = Math.max(1, shared.configuration().voters().size());
    int overlap = 2 * QuorumRule.MAJORITY.quorum(voters) - voters;
    return forgetful >= overlap;
  }
}
