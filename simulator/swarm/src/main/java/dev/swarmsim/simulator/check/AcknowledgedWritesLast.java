package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.machine.check.Fingerprints;
import dev.swarmsim.simulator.machine.check.PerNode;
import dev.swarmsim.simulator.machine.check.RaftHistory;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Checks durability: an acknowledged write survives crashes and elections until a later write
 * replaces it.
 *
 * <p>An acknowledgement binds the whole Raft group, so every control response of any Engine is
 * compared with the committed history. An acknowledged change must have a committed entry. After
 * that, no member commits a different entry at that index, every leader of a later term has the
 * entry in its log, and a new leader's store contains the change or a later one of the same object.
 *
 * <p>Two losses are allowed. A forced new cluster is a separate group that starts from one
 * manager's state. And an entry may be lost if so many disks lost it after syncing that two quorums
 * need not share a member that has it (2 * Q - N of N members: one of three or five, two of four).
 *
 * <p>Reads are not checked here: they are not linearizable, because SwarmKit serves them from the
 * store of a possibly stale leader.
 */
final class AcknowledgedWritesLast implements StepCheck {
  private record ObjectId(ObjectKind<?> kind, String id) {}

  /**
   * A log entry whose change was acknowledged to a client.
   *
   * @param print fingerprint of the committed history up to it
   * @param inTerm the term in which it was committed
   * @param what description of the change
   */
  record AcknowledgedEntry(long print, long inTerm, String what) {}

  private final SharedHistory shared;
  private final Consumer<Violation> violations;
  private final DiskLosses diskLosses;
  private final TreeMap<Long, AcknowledgedEntry> kept = new TreeMap<>();
  // The map is for lookup; the set is for iteration in order of acknowledgement.
  private final Map<ObjectId, ObjectHistory> objects = new HashMap<>();
  private final Set<ObjectHistory> acknowledged = new LinkedHashSet<>();

  /** The objects that are not removed. */
  private final Set<ObjectHistory> existing = new LinkedHashSet<>();

  /** Commit index of each member, in a mutable one-element array. */
  private final PerNode<long[]> committed;

  private final TreeSet<String> newLeaders = new TreeSet<>();

  /** The last entry of {@link #kept}; null if it is empty. */
  private Map.Entry<Long, AcknowledgedEntry> newestKept;

  AcknowledgedWritesLast(SharedHistory shared, Consumer<Violation> violations) {
    this.committed = shared.raft().perNode();
    this.shared = shared;
    this.violations = violations;
    this.diskLosses = new DiskLosses(shared);
  }

  @Override
  public List<StepKind> readsSteps() {
    return List.of(StepKind.ROLE, StepKind.COMMIT, StepKind.ENTRIES, StepKind.PERSISTED);
  }

  @Override
  public String name() {
    return "acknowledged-writes-last";
  }

  @Override
  public void started(MemberStart start) {
    committed.put(start.node(), new long[1]);
    newLeaders.remove(start.node());
    diskLosses.started(start);
  }

  @Override
  public void stepped(MemberStep step) {
    diskLosses.stepped(step);
    if (step.withoutGroup().electsLeader()) {
      elected(step);
      newLeaders.add(step.node());
    } else if (step.roleChange().isPresent()) {
      newLeaders.remove(step.node());
    }
    long commit = step.raft().commitIndex();
    long[] known = committed.get(step.node());
    if (known != null && commit > known[0]) {
      commits(step, known[0], commit);
      known[0] = commit;
    }
  }

  /**
   * Checks a new leader's log. Fingerprints are chained, so the newest entry covers all earlier
   * ones.
   */
  private void elected(MemberStep step) {
    Map.Entry<Long, AcknowledgedEntry> newest = kept.lastEntry();
    while (newest != null && newest.getValue().inTerm() >= step.raft().term()) {
      newest = kept.lowerEntry(newest.getKey());
    }
    if (newest != null && newest.getKey() >= step.raft().log().firstIndex()) {
      Fingerprints log = shared.raft().log(step.node());
      long index = newest.getKey();
      if (!log.covers(index) || log.print(index) != newest.getValue().print()) {
        lost(
            step.timeNanos(),
            index,
            "%s leads term %d without entry %d: %s was acknowledged"
                .formatted(step.node(), step.raft().term(), index, newest.getValue().what()));
      }
    }
  }

  private void commits(MemberStep step, long before, long commit) {
    if (newestKept == null || newestKept.getKey() <= before) {
      return;
    }
    Map.Entry<Long, AcknowledgedEntry> newest =
        newestKept.getKey() <= commit ? newestKept : kept.floorEntry(commit);
    Fingerprints log = shared.raft().log(step.node());
    if (newest != null && newest.getKey() > before && log.covers(newest.getKey())) {
      long index = newest.getKey();
      if (log.print(index) != newest.getValue().print()) {
        lost(
            step.timeNanos(),
            index,
            "%s committed another history up to entry %d, in which %s was acknowledged"
                .formatted(step.node(), index, newest.getValue().what()));
      }
    }
  }

  @Override
  public void committed(StoreCommit commit) {
    for (StoreEvent<?> event : commit.events()) {
      if (event.kind() != ObjectKind.TASK) {
        changed(commit, event);
      }
    }
    if (newLeaders.remove(commit.node()) && !matchesHistory(commit.store())) {
      checkLeaderStore(commit);
    }
  }

  private <T> void changed(StoreCommit commit, StoreEvent<T> event) {
    String id = event.kind().id(event.object());
    ObjectHistory object =
        objects.computeIfAbsent(
            new ObjectId(event.kind(), id), _ -> new ObjectHistory(event.kind(), id));
    Optional<T> before = event.before();
    if (object.isAcknowledged() && object.removedIndex() == 0) {
      long version = before.map(known -> event.kind().meta(known).getVersion()).orElse(0L);
      if (version < object.lastVersion()) {
        lost(
            commit.timeNanos(),
            object.lastIndex(),
            "entry %d changes version %d of %s %s, but %s was acknowledged"
                .formatted(commit.index(), version, event.kind(), id, object.acknowledged()));
      }
    }
    object.add(event, commit.index());
    if (object.removedIndex() > 0) {
      existing.remove(object);
    } else {
      existing.add(object);
    }
  }

  /** Compares a store with the history in time that does not grow with the removed objects. */
  private boolean matchesHistory(StoreView store) {
    for (ObjectHistory object : existing) {
      if (object.isAcknowledged() && object.missingIn(store).isPresent()) {
        return false;
      }
    }
    for (ObjectKind<?> kind : ObjectKind.ALL) {
      if (kind != ObjectKind.TASK && holdsRemoved(store, kind)) {
        return false;
      }
    }
    return true;
  }

  private <T> boolean holdsRemoved(StoreView store, ObjectKind<T> kind) {
    for (T stored : store.all(kind)) {
      ObjectHistory object = objects.get(new ObjectId(kind, kind.id(stored)));
      if (object != null && object.removedIndex() > 0) {
        return true;
      }
    }
    return false;
  }

  /** Checks a new leader's store at its first transaction. */
  private void checkLeaderStore(StoreCommit commit) {
    for (ObjectHistory object : acknowledged) {
      if (object.isAcknowledged()) {
        object
            .missingIn(commit.store())
            .ifPresent(lack ->
                lost(
                    commit.timeNanos(),
                    object.lastIndex(),
                    "%s was acknowledged, but the new leader %s has a store that %s"
                        .formatted(object.acknowledged(), commit.node(), lack)));
      }
    }
  }

  @Override
  public void controlled(ControlCall call) {
    if (call.reply().isEmpty()) {
      return;
    }
    Optional<ObjectWrite> write = ObjectWrite.of(call.request(), call.reply());
    if (write.isPresent() && !write.get().id().isEmpty()) {
      acknowledged(call, write.get());
    }
  }

  private void acknowledged(ControlCall call, ObjectWrite write) {
    String what = describe(write);
    ObjectHistory object = objects.get(new ObjectId(write.kind(), write.id()));
    OptionalLong index = object == null ? OptionalLong.empty() : index(object, write);
    if (index.isEmpty()) {
      violations.accept(
          new Violation(
              name(),
              call.answeredNanos(),
              "%s was acknowledged by %s, but is in no committed entry"
                  .formatted(what, call.node())));
      return;
    }
    if (!object.isAcknowledged()) {
      acknowledged.remove(object);
      acknowledged.add(object);
    }
    object.acknowledge(index.getAsLong(), what);
    RaftHistory.Committed entry = shared.raft().committedAt(index.getAsLong());
    if (entry != null) {
      kept.putIfAbsent(entry.index(), new AcknowledgedEntry(entry.print(), entry.inTerm(), what));
      newestKept = kept.lastEntry();
    }
  }

  private static OptionalLong index(ObjectHistory object, ObjectWrite write) {
    if (write.verb() == ObjectWrite.Verb.REMOVE) {
      return object.removedIndex() > 0
          ? OptionalLong.of(object.removedIndex())
          : OptionalLong.empty();
    }
    return object.indexOf(write.newVersion());
  }

  private static String describe(ObjectWrite write) {
    return switch (write.verb()) {
      case CREATE -> "the creation of " + write;
      case UPDATE -> "version " + write.newVersion() + " of " + write;
      case REMOVE -> "the removal of " + write;
    };
  }

  /** Reports a lost entry or change, unless disk data loss explains it. */
  private void lost(long timeNanos, long index, String text) {
    if (diskLosses.explainsLossOf(index)) {
      kept.tailMap(index, true).clear();
      newestKept = kept.lastEntry();
      acknowledged.forEach(object -> object.allowLossFrom(index));
    } else {
      violations.accept(new Violation(name(), timeNanos, text));
    }
  }
}
