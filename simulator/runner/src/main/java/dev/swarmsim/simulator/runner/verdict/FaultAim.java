package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.run.FaultBegan;
import dev.swarmsim.simulator.run.FaultInjected;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.WorldStage;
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
final class FaultAim implements Observer {
  private final WorldStage stage;

  /** By workload, the most replicas that one step has hit. */
  private final Map<String, Integer> hit = new TreeMap<>();

  /** The container faults that have found no container, by the id of their step. */
  private final Map<String, Action> idle = new TreeMap<>();

  /** By workload, a hit node on which the workload ran then or before the first step. */
  private final Map<String, String> exposed = new TreeMap<>();

  private Map<String, List<String>> initial = Map.of();

  private boolean anyStep;

  FaultAim(WorldStage stage) {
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

  /** Adds the default namespace, which the names in a placement omit. */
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
   * Returns the workloads that escaped in this run, each with its node that was hit in the outage.
   *
   * @param outage the run without the remedy, or this one
   */
  Map<String, String> missed(FaultAim outage) {
    var missed = new TreeMap<>(outage.exposed);
    missed.keySet().removeIf(workload -> hits(workload) > 0);
    return missed;
  }
}
