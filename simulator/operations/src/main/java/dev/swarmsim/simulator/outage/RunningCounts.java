package dev.swarmsim.simulator.outage;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Follows the running units of workloads, and derives two effects: that a workload lost units with
 * a node, and that it had its former number again. Changes may be added in any order.
 */
public final class RunningCounts {
  /** Times are rounded to seconds, and the time of a crash is uncertain by several. */
  private static final long MIN_LOSS_NANOS = 10 * RealEvent.SECOND;

  private record Change(long nanos, Runnable apply) {}

  /** A workload's shortage since a crash. */
  private record Loss(int before, List<OutageTimeline.Consequence> effects) {}

  private final List<Change> changes = new ArrayList<>();

  /** By workload, the node of each running unit. */
  private final Map<String, Map<String, String>> units = new TreeMap<>();

  private final Map<String, Loss> losses = new TreeMap<>();
  private final Set<String> uncertain = new TreeSet<>();
  private final List<OutageTimeline.Consequence> effects = new ArrayList<>();
  private boolean complete = true;

  RunningCounts() {}

  /** States that events show only some starts, so a count is unknown while units are missing. */
  public void lacksStarts() {
    complete = false;
  }

  /** Adds a running unit. The imported ones have the time 0. */
  public void started(long nanos, String workload, String unit, String node) {
    changes.add(new Change(nanos, () -> start(nanos, workload, unit, node)));
  }

  public void stopped(long nanos, String workload, String unit) {
    changes.add(new Change(nanos, () -> unitsOf(workload).remove(unit)));
  }

  /** Adds the effect of a drain, unless that has left a unit of the workload on its node. */
  public void evicted(long nanos, String workload, String node) {
    changes.add(
        new Change(
            nanos,
            () -> {
              if (!unitsOf(workload).containsValue(node)) {
                effects.add(
                    new OutageTimeline.Consequence(
                        nanos, "running(" + workload + " on " + node + ") == 0"));
              }
            }));
  }

  /** States that the units of a workload are unknown from now on. */
  public void forget(long nanos, String workload) {
    changes.add(new Change(nanos, () -> uncertain.add(workload)));
  }

  /** Like {@link #forget}, for each workload that has a unit on a node. */
  public void forgetAllOn(long nanos, String node) {
    changes.add(new Change(nanos, () -> uncertain.addAll(workloadsOn(node))));
  }

  void crashed(long nanos, String node) {
    changes.add(
        new Change(
            nanos, () -> workloadsOn(node).forEach(workload -> lose(nanos, workload, node))));
  }

  private Map<String, String> unitsOf(String workload) {
    return units.computeIfAbsent(workload, unknown -> new TreeMap<>());
  }

  private List<String> workloadsOn(String node) {
    return units.keySet().stream()
        .filter(workload -> units.get(workload).containsValue(node))
        .toList();
  }

  private void lose(long nanos, String workload, String node) {
    if (!complete && losses.containsKey(workload)) {
      uncertain.add(workload);
    }
    if (uncertain.contains(workload)) {
      return;
    }
    Map<String, String> running = unitsOf(workload);
    Loss loss =
        losses.computeIfAbsent(workload, first -> new Loss(running.size(), new ArrayList<>()));
    running.values().removeIf(node::equals);
    var effect =
        new OutageTimeline.Consequence(
            nanos,
            "running(" + workload + ") " + (running.isEmpty() ? "== 0" : "<= " + running.size()));
    loss.effects().add(effect);
    effects.add(effect);
  }

  private void start(long nanos, String workload, String unit, String node) {
    unitsOf(workload).put(unit, node);
    Loss loss = losses.get(workload);
    if (loss == null || uncertain.contains(workload) || unitsOf(workload).size() < loss.before()) {
      return;
    }
    losses.remove(workload);
    if (nanos - loss.effects().getFirst().nanos() < MIN_LOSS_NANOS) {
      effects.removeAll(loss.effects());
    } else {
      effects.add(
          new OutageTimeline.Consequence(nanos, "running(" + workload + ") >= " + loss.before()));
    }
  }

  List<OutageTimeline.Consequence> effects() {
    changes.sort(Comparator.comparingLong(Change::nanos));
    changes.forEach(change -> change.apply().run());
    changes.clear();
    return effects;
  }
}
