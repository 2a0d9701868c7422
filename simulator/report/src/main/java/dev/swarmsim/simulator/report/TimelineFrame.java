package dev.swarmsim.simulator.report;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldChange.MachineState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * State of a {@link RunTimeline} at one point in time.
 *
 * <p>Reachability is computed from machines, links and membership rather than from the leader's
 * view, so that a stale leader can be shown as stale.
 */
final class TimelineFrame {
  /**
   * Quorum status of the managers.
   *
   * @param voters all voting members
   * @param reachable the voters that the best-connected voter reaches, including itself
   * @param needed the quorum size
   * @param leader their leader; empty if there is none or it reaches no quorum
   * @param term the leader's term; 0 without one
   */
  record Quorum(
      List<String> voters, List<String> reachable, int needed, Optional<String> leader, long term) {
    Quorum {
      voters = List.copyOf(voters);
      reachable = List.copyOf(reachable);
    }

    boolean writable() {
      return reachable.size() >= needed;
    }
  }

  /** A task on a machine, with its state. */
  record Placed(RunTimeline.TaskStrip task, TaskState state) {}

  private final RunTimeline timeline;
  private final long timeNanos;
  private final Optional<WorldChange> world;

  /**
   * @param timeNanos virtual time in nanoseconds
   */
  TimelineFrame(RunTimeline timeline, long timeNanos) {
    this.timeline = timeline;
    this.timeNanos = timeNanos;
    this.world = last(timeline.changes(), change -> change.timeNanos() <= timeNanos);
  }

  private static <T> Optional<T> last(List<T> rows, Predicate<T> filter) {
    return rows.reversed().stream().filter(filter).findFirst();
  }

  MachineState machineState(String node) {
    return world.map(now -> now.machines().get(node)).orElse(MachineState.OFF);
  }

  /** Returns a manager's role and term; empty if its Raft member is not running. */
  Optional<RunTimeline.RoleChange> role(String node) {
    if (machineState(node) != MachineState.UP) {
      return Optional.empty();
    }
    long since = upSinceNanos(node);
    return last(timeline.roles(), role -> role.node().equals(node) && role.timeNanos() <= timeNanos)
        .filter(
            role ->
                timeline.roles().stream()
                    .anyMatch(
                        other ->
                            other.node().equals(node)
                                && other.timeNanos() >= since
                                && other.timeNanos() <= timeNanos));
  }

  /** Returns when a machine's daemon last started. Pauses are ignored. */
  private long upSinceNanos(String node) {
    long since = 0;
    boolean running = false;
    for (WorldChange change : timeline.changes()) {
      if (change.timeNanos() > timeNanos) {
        break;
      }
      MachineState state = change.machines().getOrDefault(node, MachineState.OFF);
      boolean runs = state == MachineState.UP || state == MachineState.PAUSED;
      if (runs && !running) {
        since = change.timeNanos();
      }
      running = runs;
    }
    return since;
  }

  /** Returns whether the link is open in this direction. */
  boolean passes(String from, String to) {
    return world.isEmpty() || !world.get().isCut(from, to);
  }

  private boolean connected(String a, String b) {
    return a.equals(b) || (passes(a, b) && passes(b, a));
  }

  /** Returns the quorum status; empty before the swarm is initialized. */
  Optional<Quorum> quorum() {
    return timeline.memberships().stream()
        .filter(membership -> membership.timeNanos() <= timeNanos)
        // Use the newest group: a forced new cluster replaces the old one.
        .max(
            Comparator.comparing(RunTimeline.Membership::group)
                .thenComparingLong(RunTimeline.Membership::timeNanos))
        .map(membership -> quorum(membership.voters(), membership.quorum()));
  }

  private Quorum quorum(List<String> voters, int needed) {
    List<String> alive = voters.stream().filter(node -> role(node).isPresent()).toList();
    List<String> best = List.of();
    Optional<RunTimeline.RoleChange> leading = Optional.empty();
    for (String node : alive) {
      List<String> reached = alive.stream().filter(other -> connected(node, other)).toList();
      Optional<RunTimeline.RoleChange> leads =
          role(node).filter(role -> role.role() == Effect.Role.LEADER);
      boolean newer =
          leads.isPresent() && (leading.isEmpty() || leads.get().term() > leading.get().term());
      if (reached.size() > best.size() || (reached.size() == best.size() && newer)) {
        best = reached;
        leading = leads;
      }
    }
    int reach = best.size();
    Optional<RunTimeline.RoleChange> leader = leading.filter(role -> reach >= needed);
    return new Quorum(
        voters,
        best,
        needed,
        leader.map(RunTimeline.RoleChange::node),
        leader.map(RunTimeline.RoleChange::term).orElse(0L));
  }

  /**
   * Returns the connected components of running machines, over links that are open in both
   * directions.
   *
   * @param among the machines to consider
   */
  List<List<String>> groups(List<String> among) {
    var groups = new ArrayList<List<String>>();
    var seen = new TreeSet<String>();
    List<String> alive =
        among.stream().filter(node -> machineState(node) == MachineState.UP).toList();
    for (String start : alive) {
      if (!seen.add(start)) {
        continue;
      }
      var group = new ArrayList<>(List.of(start));
      for (int i = 0; i < group.size(); i++) {
        String member = group.get(i);
        for (String other : alive) {
          if (!seen.contains(other) && connected(member, other)) {
            seen.add(other);
            group.add(other);
          }
        }
      }
      groups.add(group);
    }
    return groups;
  }

  /** Returns the assigned tasks that have not ended according to the managers, by machine. */
  Map<String, List<Placed>> tasks() {
    var placed = new TreeMap<String, List<Placed>>();
    for (RunTimeline.TaskStrip task : timeline.tasks()) {
      if (task.goneNanos().filter(gone -> gone <= timeNanos).isPresent()) {
        continue;
      }
      last(task.states(), step -> step.timeNanos() <= timeNanos)
          .filter(step -> !step.node().isEmpty())
          .filter(step -> step.state().getNumber() <= TaskState.RUNNING_VALUE)
          .ifPresent(
              step ->
                  placed
                      .computeIfAbsent(step.node(), node -> new ArrayList<>())
                      .add(new Placed(task, step.state())));
    }
    return placed;
  }
}
