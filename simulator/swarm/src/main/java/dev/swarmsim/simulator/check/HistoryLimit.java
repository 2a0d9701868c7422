package dev.swarmsim.simulator.check;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Input;
import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Checks that the task reaper trims a slot to the history limit after a task is created in it.
 *
 * <p>The check waits for two seconds without a commit, during which the same leader was able to
 * write and no machine, link or clock changed. Tasks that had not ended by then may exceed the
 * limit. Jobs keep all their tasks.
 */
final class HistoryLimit extends StoreCheck implements StepCheck {
  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** A slot of a service, or a node of a global service, that the reaper must visit. */
  private record Place(String serviceId, long slot, String nodeId) implements Comparable<Place> {
    static Place of(Task task) {
      return new Place(
          task.getServiceId(), task.getSlot(), task.getSlot() == 0 ? task.getNodeId() : "");
    }

    @Override
    public int compareTo(Place other) {
      int byService = serviceId.compareTo(other.serviceId);
      int bySlot = byService != 0 ? byService : Long.compare(slot, other.slot);
      return bySlot != 0 ? bySlot : nodeId.compareTo(other.nodeId);
    }
  }

  /**
   * A leader's write of a log entry.
   *
   * @param leader its host name
   * @param freeNanos when its disk last completed a write, so that it could write again
   */
  private record Written(String leader, long timeNanos, long freeNanos) {}

  // Slots to check, with the limit at their last task creation. A changed limit skips the check.
  private final Map<Place, Long> pending = new HashMap<>();
  private long lastCommitNanos = Long.MAX_VALUE;
  private long disturbedNanos = -1;

  // Virtual times of task creation and end. The tasks' own timestamps come from leaders' clocks.
  private final Map<String, Long> createdNanos = new HashMap<>();
  private final Map<String, Long> endedNanos = new HashMap<>();
  // Uncommitted entries of the leader, by index.
  private final TreeMap<Long, Written> written = new TreeMap<>();
  private long diskSyncedNanos = -1;

  HistoryLimit(SharedHistory shared, Consumer<Violation> violations) {
    super("history-limit", violations);
  }

  @Override
  public void stepped(MemberStep step) {
    if (step.withoutGroup().electsLeader()) {
      // A new leader only reaps slots in which it creates tasks.
      pending.clear();
      written.clear();
      lastCommitNanos = Long.MAX_VALUE;
    }
    if (rejectsProposal(step)) {
      // A leadership transfer blocks writes for up to an election timeout; that is not idle time.
      disturbedNanos = step.timeNanos();
    }
    if (step.raft().role() == Effect.Role.LEADER) {
      if (step.input() instanceof Input.Persisted) {
        diskSyncedNanos = step.timeNanos();
      }
      if (!step.withoutGroup().entries().isEmpty()) {
        var now = new Written(step.node(), step.timeNanos(), diskSyncedNanos);
        step.withoutGroup().entries().forEach(entry -> written.put(entry.index(), now));
      }
    }
  }

  private static boolean rejectsProposal(MemberStep step) {
    if (step.input() instanceof Input.Propose) {
      for (Effect effect : step.effects()) {
        if (effect instanceof Effect.Refused) {
          return true;
        }
      }
    }
    return false;
  }

  @Override
  public List<StepKind> readsSteps() {
    return List.of(StepKind.ROLE, StepKind.ENTRIES, StepKind.PERSISTED, StepKind.PROPOSAL);
  }

  @Override
  public void worldChanged(Connectivity world) {
    // A pause does not count as idle time.
    disturbedNanos = world.nowNanos();
  }

  @Override
  public void committed(StoreCommit commit) {
    // Measure up to the write, not the commit: a partitioned leader's deletions are blocked too.
    Written own = written.get(commit.index());
    boolean byThisLeader = own != null;
    while (!written.isEmpty() && written.firstKey() <= commit.index()) {
      written.pollFirstEntry();
    }
    // Followers can commit an entry before the leader's disk has synced it.
    boolean quiet =
        byThisLeader
            && lastCommitNanos != Long.MAX_VALUE
            && own.timeNanos() - Math.max(lastCommitNanos, own.freeNanos()) >= QUIET_NANOS
            && disturbedNanos < lastCommitNanos;
    if (quiet) {
      checkPending(commit);
      pending.clear();
    }
    for (StoreEvent<?> event : commit.events()) {
      event.about(ObjectKind.CLUSTER).ifPresent(_ -> pending.clear());
    }
    eachTask(
        commit,
        event -> {
          Task task = event.object();
          remember(commit, event);
          if (byThisLeader && event.before().isEmpty() && !task.hasJobIteration()) {
            commit
                .store()
                .get(ObjectKind.SERVICE, task.getServiceId())
                .ifPresent(service -> pending.put(Place.of(task), limit(commit, service)));
          }
        });
    lastCommitNanos = commit.timeNanos();
  }

  private void checkPending(StoreCommit commit) {
    if (pending.isEmpty()) {
      return;
    }
    var slots = new TreeMap<Place, List<Task>>();
    for (String serviceId : pending.keySet().stream().map(Place::serviceId).distinct().toList()) {
      for (Task task : commit.store().tasksOfService(serviceId)) {
        Place place = Place.of(task);
        if (pending.containsKey(place)) {
          slots.computeIfAbsent(place, _ -> new ArrayList<>(1)).add(task);
        }
      }
    }
    slots.forEach((place, tasks) -> check(commit, place, tasks, pending.get(place)));
  }

  private void remember(StoreCommit commit, StoreEvent<Task> event) {
    String id = event.object().getId();
    if (event.after().isEmpty()) {
      createdNanos.remove(id);
      endedNanos.remove(id);
      return;
    }
    createdNanos.putIfAbsent(id, commit.timeNanos());
    if (hasEnded(event.object())) {
      endedNanos.putIfAbsent(id, commit.timeNanos());
    }
  }

  private void check(StoreCommit commit, Place place, List<Task> tasks, long limit) {
    Service service = commit.store().get(ObjectKind.SERVICE, place.serviceId()).orElse(null);
    if (service == null || limit < 0 || tasks.size() <= limit || limit(commit, service) != limit) {
      return;
    }
    List<Task> before =
        tasks.stream()
            .filter(
                task -> createdNanos.getOrDefault(task.getId(), Long.MAX_VALUE) <= lastCommitNanos)
            .toList();
    long ended = before.stream().filter(this::hadEnded).count();
    if (ended > 0 && before.size() > limit) {
      report(
          commit,
          "slot %d%s of service %s keeps %d tasks, of which %d have ended; the limit is %d"
              .formatted(
                  place.slot(),
                  place.nodeId().isEmpty() ? "" : " on node " + place.nodeId(),
                  service.getSpec().getAnnotations().getName(),
                  before.size(),
                  ended,
                  limit));
    }
  }

  private boolean hadEnded(Task task) {
    return hasEnded(task) && endedNanos.getOrDefault(task.getId(), 0L) <= lastCommitNanos;
  }

  private static long limit(StoreCommit commit, Service service) {
    long attempts = service.getSpec().getTask().getRestart().getMaxAttempts();
    return attempts > 0
        ? attempts + 1
        : Defaults.taskHistoryRetentionLimit(
            commit.store().cluster().orElse(Cluster.getDefaultInstance()));
  }
}
