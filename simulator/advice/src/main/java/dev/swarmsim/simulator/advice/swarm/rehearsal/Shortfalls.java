package dev.swarmsim.simulator.advice.swarm.rehearsal;

import dev.swarmsim.scheduler.allocator.AllocationExplanation;
import dev.swarmsim.scheduler.allocator.AllocationReason;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.model.TaskStatus;
import dev.swarmsim.scheduler.placement.NodeVerdict;
import dev.swarmsim.scheduler.placement.PlacementExplainer;
import dev.swarmsim.scheduler.placement.PlacementExplanation;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains why a service runs fewer tasks than it should. */
public final class Shortfalls {
  /** The reason for a task that its restart policy does not replace. */
  public static final Harm.Reason NOT_REPLACED =
      Harm.Reason.of(HarmCause.RESTART_POLICY, "its restart policy allows no replacement");

  /** The reason for a task that cannot be replaced for lack of a leader. */
  public static final Harm.Reason NO_QUORUM =
      Harm.Reason.of("no task is replaced without a quorum");

  /** The reason for a global service without tasks. */
  public static final Harm.Reason NO_NODE =
      Harm.Reason.of("no available node matches this global service");

  /** The filters whose result does not depend on other tasks. */
  private static final List<String> STATIC_FILTERS =
      List.of("ready", "constraints", "platform", "plugins");

  private Shortfalls() {}

  /** Returns the tasks that wait for a node, an address or a port. */
  public static List<Task> pending(SwarmState state, Service service) {
    return state.store().tasksOfService(service.getId()).stream()
        .filter(task ->
            SwarmState.isDesired(task)
                && task.getStatus().getStateValue() <= TaskState.PENDING_VALUE)
        // In a restart loop, a task may be waiting for its first scheduling pass.
        .filter(task -> !state.isRestarting(service) || !task.getStatus().getErr().isEmpty())
        .toList();
  }

  /** Returns the main reason for a service that is known to be short. */
  public static Harm.Reason reason(SwarmState state, Service service) {
    return explain(state, service, true);
  }

  /**
   * Like {@link #reason}, without the details on one node, unless the task is tied to that node.
   */
  public static String brief(SwarmState state, Service service) {
    return explain(state, service, false).text();
  }

  private static Harm.Reason explain(SwarmState state, Service service, boolean withNode) {
    if (!state.hasQuorum()) {
      return NO_QUORUM;
    }
    return pending(state, service).stream()
        .findFirst()
        .map(task -> whyPending(state, task, withNode))
        .or(() -> lastError(state, service))
        .orElse(service.getSpec().hasGlobal() ? NO_NODE : NOT_REPLACED);
  }

  /** Returns the error of the latest task that failed or was rejected. */
  public static Optional<Harm.Reason> lastError(SwarmState state, Service service) {
    return state.store().tasksOfService(service.getId()).stream()
        .filter(RestartLoops::hasEnded)
        .map(Task::getStatus)
        .filter(status -> !status.getErr().isEmpty())
        .max(Comparator.comparingLong(TaskStatus::getTimestamp))
        .map(status -> SwarmMessages.ofTask(status.getErr()));
  }

  private static Harm.Reason whyPending(SwarmState state, Task task, boolean withNode) {
    if (task.getStatus().getState() == TaskState.NEW) {
      List<AllocationReason> reasons = AllocationExplanation.of(state.store(), task);
      HarmCause cause =
          reasons.stream().anyMatch(Shortfalls::lacksAddress)
              ? HarmCause.NO_ADDRESS
              : HarmCause.OTHER;
      return Harm.Reason.of(cause, AllocationExplanation.join(reasons));
    }
    PlacementExplanation explanation = PlacementExplainer.explain(state.store(), task, 0);
    Optional<NodeVerdict> nearest =
        explanation.nodes().stream()
            .filter(node -> !node.passes())
            .min(
                Comparator.comparing((NodeVerdict node) -> !isEligible(node))
                    .thenComparingInt(node -> node.refusals().size())
                    .thenComparingLong(node -> -node.memoryBytes()));
    String details =
        nearest.map(node -> "; on " + state.name(node.nodeId()) + ": " + details(node)).orElse("");
    List<String> filters =
        explanation.nodes().stream()
            .flatMap(node -> node.firstRefusal().stream())
            .map(NodeVerdict.Refusal::filter)
            .toList();
    return SwarmMessages.ofScheduler(filters, explanation.refusal())
        .within("", withNode || !task.getNodeId().isEmpty() ? details : "");
  }

  private static boolean lacksAddress(AllocationReason reason) {
    return reason instanceof AllocationReason.NoAddress
        || (reason instanceof AllocationReason.ServiceWaits waits
            && waits.reasons().stream().anyMatch(Shortfalls::lacksAddress));
  }

  private static String details(NodeVerdict node) {
    return node.refusals().stream()
        .map(NodeVerdict.Refusal::detail)
        .collect(Collectors.joining("; "));
  }

  /** Returns the names of the nodes that could run a service's next task if they had room. */
  public static List<String> eligibleNodes(SwarmState state, Service service) {
    Task next =
        SwarmState.replacement(service, Task.newBuilder().setServiceId(service.getId()).build());
    return PlacementExplainer.explain(state.store(), next, 0).nodes().stream()
        .filter(Shortfalls::isEligible)
        .map(node -> state.name(node.nodeId()))
        .sorted(NaturalOrder.INSTANCE)
        .toList();
  }

  private static boolean isEligible(NodeVerdict node) {
    return node.refusals().stream().noneMatch(refusal -> STATIC_FILTERS.contains(refusal.filter()));
  }

  /**
   * Names the settings that confine a service to the given nodes; empty if it can run elsewhere.
   */
  public static Optional<String> confinement(
      SwarmState state, Service service, Collection<String> nodes) {
    List<String> eligible = eligibleNodes(state, service);
    if (eligible.isEmpty() || !nodes.containsAll(eligible)) {
      return Optional.empty();
    }
    TaskSpec spec = service.getSpec().getTask();
    var settings = new ArrayList<>(spec.getPlacement().getConstraintsList());
    settings.addAll(PlacementExplainer.requiredPlugins(Task.newBuilder().setSpec(spec).build()));
    return Optional.of(
        "%s can run on %s alone: %s"
            .formatted(
                ObjectKind.SERVICE.name(service),
                Prose.list(eligible),
                settings.isEmpty()
                    ? "no other node of its platform is available"
                    : String.join(", ", settings)));
  }
}
