package dev.swarmsim.testkit;

import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.runner.generate.StepDraws;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.FaultKind.Trait;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.StoreFault;
import dev.swarmsim.simulator.scenario.SwarmPlan;
import dev.swarmsim.simulator.scenario.Target;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * Selects and weights the kinds of faults of a timeline. A kind that is listed twice is twice as
 * likely.
 */
final class TimelineKinds {
  /** These act within microseconds, and so can hit a short moment. */
  private static final List<String> ABRUPT =
      List.of("crash", "crash", "crash", "kill", "pause", "isolate");

  /** Extra weight for the kinds that affect every workload; most others affect only some. */
  private static final List<String> FREQUENT =
      List.of(
          "crash",
          "crash",
          "crash",
          "isolate",
          "isolate",
          "isolate",
          "isolate",
          "isolate",
          "partition",
          "partition",
          "kill",
          "kill",
          "kill",
          "pause",
          "pause",
          "topple");

  private final TimelinePlan plan;
  private final List<SwarmPlan.Kind> all;
  private final List<SwarmPlan.Kind> ofWorkers;

  TimelineKinds(TimelinePlan plan) {
    this.plan = plan;
    this.all = plan.kinds.isEmpty() ? defaults() : plan.kinds;
    for (SwarmPlan.Kind kind : plan.kinds) {
      if (!plan.targets.isEmpty() && !isWritten(kind) && !hasOneTarget(kind)) {
        throw new IllegalArgumentException(
            "targets cannot apply to \"%s\"; remove that kind, or write it as a step with its own targets"
                .formatted(kind));
      }
    }
    if (!plan.targets.isEmpty() && all.stream().allMatch(TimelineKinds::isWritten)) {
      throw new IllegalArgumentException(
          "targets has no effect, because each kind is a step with its own; remove it");
    }
    boolean free =
        plan.targets.isEmpty()
            && plan.cluster.nodes().stream().anyMatch(node -> node.part() == NodePlan.Part.WORKER);
    this.ofWorkers = free ? all.stream().filter(this::suitsWorkers).toList() : List.of();
  }

  List<SwarmPlan.Kind> all() {
    return all;
  }

  /** Returns the kinds that may be moved to workers, which campaigns rarely hit. */
  List<SwarmPlan.Kind> ofWorkers() {
    return ofWorkers;
  }

  /** Returns the kinds that act immediately, or all kinds if the user has chosen them. */
  List<SwarmPlan.Kind> abrupt() {
    if (!plan.kinds.isEmpty()) {
      return all;
    }
    return ABRUPT.stream()
        .flatMap(name -> all.stream().filter(kind -> kind.written().equals(name)).limit(1))
        .toList();
  }

  /** Returns the kind {@code partition}, if it is among them and there are managers to separate. */
  Optional<SwarmPlan.Kind> partition() {
    return all.stream()
        .filter(kind -> kind.written().equals("partition") && managers().size() > 1)
        .findFirst();
  }

  /**
   * Returns partitions of the managers into halves, which a campaign rarely draws; none without
   * that kind.
   */
  List<LinkFault.Partition> halves() {
    var managers = new ArrayList<>(managers());
    int half = managers.size() / 2;
    var partitions = new ArrayList<LinkFault.Partition>();
    for (int i = 0; partition().isPresent() && i < managers.size() - half; i++) {
      List<Target> sides =
          List.of(
              Target.named(managers.subList(0, half)),
              Target.named(managers.subList(half, managers.size())));
      partitions.add(new LinkFault.Partition(sides, Action.Direction.BOTH));
      Collections.rotate(managers, -1);
    }
    return partitions;
  }

  private List<String> managers() {
    return plan.cluster.nodes().stream()
        .filter(node -> node.part() == NodePlan.Part.MANAGER)
        .map(NodePlan::name)
        .toList();
  }

  /** Returns whether the user wrote the kind as a step such as {@code {crash: w1}}, not a name. */
  static boolean isWritten(SwarmPlan.Kind kind) {
    return kind.written().startsWith("{");
  }

  /** Returns whether a fault hits one target, and leaves the links among the other nodes alone. */
  static boolean hasOneTarget(Action action) {
    return action instanceof Fault
        && !(action instanceof LinkFault.Ring)
        && !(action instanceof StoreFault)
        && ActionTargets.of(action).size() == 1;
  }

  private boolean hasOneTarget(SwarmPlan.Kind kind) {
    return hasOneTarget(sample(kind));
  }

  private List<SwarmPlan.Kind> defaults() {
    var names = new ArrayList<>(FREQUENT);
    FaultCatalogue.kinds().stream().filter(this::isDefault).forEach(kind -> names.add(kind.name()));
    if (plan.cluster.orchestrator().has(Capability.SEVERAL_PROCESSES)) {
      names.addAll(List.of("kill-process", "pause-process", "kill-process", "pause-process"));
    }
    var read = new HashMap<String, SwarmPlan.Kind>();
    return names.stream()
        .map(name -> read.computeIfAbsent(name, plan::kind))
        .filter(kind -> plan.targets.isEmpty() || hasOneTarget(kind))
        .toList();
  }

  private boolean isDefault(FaultKind<?> kind) {
    return kind.randomForm().isPresent()
        && isOverAtItsEnd(kind)
        && (plan.datagrams || !kind.has(Trait.NEEDS_DATAGRAMS))
        && kind.needs().stream().allMatch(plan.cluster.orchestrator()::has);
  }

  private static boolean isOverAtItsEnd(FaultKind<?> kind) {
    return !kind.has(Trait.PERMANENT) && !kind.has(Trait.DEFERRED);
  }

  private boolean suitsWorkers(SwarmPlan.Kind kind) {
    Action sample = sample(kind);
    return !isWritten(kind)
        && kind.again().isEmpty()
        && hasOneTarget(sample)
        && (sample instanceof NodeFault || sample instanceof LinkFault)
        && isOverAtItsEnd(FaultCatalogue.kindOf((Fault) sample));
  }

  private Action sample(SwarmPlan.Kind kind) {
    String text = kind.template().draw(new RandomStreams(0).stream("sample"));
    return StepDraws.read(plan.cluster, text, "", 0).action();
  }
}
