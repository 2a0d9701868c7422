package dev.swarmsim.simulator.verdict;

import dev.swarmsim.simulator.cluster.ClusterObserver;
import dev.swarmsim.simulator.cluster.FaultInjected;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.Fault;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Records which workloads the faults and drains of a run hit, and which they miss. */
final class FaultAim implements ClusterObserver {
  private final SimStage stage;

  /** By workload, the most replicas that one step has hit. */
  private final Map<String, Integer> hit = new TreeMap<>();

  /** By id, the faults of containers that have found none. */
  private final Map<String, Action> idle = new TreeMap<>();

  /** By workload, a node that was hit, and on which it ran then or before the first step. */
  private final Map<String, String> exposed = new TreeMap<>();

  private Map<String, List<String>> initial = Map.of();

  private boolean anyStep;

  FaultAim(SimStage stage) {
    this.stage = stage;
    stage.watchedBy(this);
  }

  @Override
  public void faultBegan(FaultBegan step) {
    anyStep = true;
    Action action = step.action();
    Map<String, List<String>> placement = stage.view().placement();
    initial = initial.isEmpty() ? placement : initial;
    Set<String> targets = Set.copyOf(nodesOf(action));
    initial.forEach((workload, nodes) -> expose(workload, nodes, targets));
    placement.forEach((workload, nodes) ->
        hit.merge(qualified(workload), expose(workload, nodes, targets), Math::max));
  }

  @Override
  public void faultInjected(FaultInjected fault) {
    if (fault.written() instanceof ContainerFault && !fault.misses().isEmpty()) {
      idle.put(fault.began().id(), fault.written());
    }
  }

  private int expose(String workload, List<String> nodes, Set<String> targets) {
    List<String> both = nodes.stream().filter(targets::contains).toList();
    both.forEach(node -> exposed.putIfAbsent(qualified(workload), node));
    return both.size();
  }

  /** A placement omits the default namespace. */
  private String qualified(String name) {
    return stage.orchestrator().has(Capability.NAMESPACES) && !name.contains("/")
        ? "default/" + name
        : name;
  }

  boolean hasSeenAStep() {
    return anyStep;
  }

  int hits(String workload) {
    return hit.getOrDefault(workload, 0);
  }

  /** Returns the faults that have found no container. */
  Collection<Action> idle() {
    return idle.values();
  }

  private List<String> nodesOf(Action action) {
    return action instanceof Fault
        ? ActionTargets.of(action).stream().flatMap(target -> target.names().stream()).toList()
        : ActionTargets.drained(action, stage.names());
  }

  /**
   * Returns the node of each workload that no fault has hit, although one was aimed at its node.
   *
   * @param outage the run without the remedy, or this one
   */
  Map<String, String> missed(FaultAim outage) {
    var missed = new TreeMap<>(outage.exposed);
    missed.keySet().removeIf(workload -> hits(workload) > 0);
    return missed;
  }
}
