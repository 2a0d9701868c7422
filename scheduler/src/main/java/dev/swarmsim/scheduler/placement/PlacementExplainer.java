package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.placement.NodeVerdict.PortHolder;
import dev.swarmsim.scheduler.placement.PlacementExplanation.BranchShare;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Explains a task's placement from a snapshot of the store. It computes its own node usage and does
 * not affect the {@link SchedulerLoop}.
 *
 * <p>Each call scans all nodes and tasks, so use it only on demand.
 */
public final class PlacementExplainer {
  private final StoreView view;
  private final RecentFailures failures;
  private final long nowNanos;

  /**
   * Creates an explainer that uses a leader's failure history.
   *
   * @param failures which nodes to avoid
   * @param nowNanos the virtual time at which the task would be placed
   */
  public PlacementExplainer(StoreView view, RecentFailures failures, long nowNanos) {
    this.view = view;
    this.failures = failures;
    this.nowNanos = nowNanos;
  }

  /** Explains a task from the store alone, deriving recent failures from the task history. */
  public static PlacementExplanation explain(StoreView view, Task task, long nowNanos) {
    RecentFailures known = RecentFailures.ofHistory(view, task.getServiceId(), nowNanos);
    return new PlacementExplainer(view, known, nowNanos).explain(task);
  }

  /** Returns the filter results for every node, and the node that the task would get. */
  public PlacementExplanation explain(Task task) {
    NodeSet nodeSet = NodeSet.of(view);
    nodeSet.forget(task);
    boolean preassigned = isPreassigned(task);
    List<NodeUsage> nodes =
        preassigned ? nodeSet.node(task.getNodeId()).stream().toList() : nodeSet.nodes();
    List<NodeVerdict> verdicts = verdicts(task, nodes);
    List<Rank> ranking = ranking(verdicts);
    List<BranchShare> branches = preassigned ? List.of() : branches(task, nodes);
    Scheduler scheduler = new Scheduler(nodeSet, failures, nowNanos);
    if (preassigned) {
      Scheduler.Confirmation confirmation = scheduler.confirm(task);
      String refusal = confirmation.placed().isPresent() ? "" : confirmation.explanation().bare();
      return new PlacementExplanation(
          task.getId(),
          refusal,
          verdicts,
          ranking,
          branches,
          confirmation.placed().map(Placed::why));
    }
    Task loose = task.toBuilder().clearNodeId().build();
    Scheduler.Outcome outcome = scheduler.placeWithRunnerUp(loose);
    String refusal = outcome.placements().isEmpty() ? outcome.explanation().noSuitableNode() : "";
    return new PlacementExplanation(
        task.getId(),
        refusal,
        verdicts,
        ranking,
        branches,
        outcome.placements().stream().findFirst().map(Placed::why));
  }

  private List<NodeVerdict> verdicts(Task task, List<NodeUsage> nodes) {
    FilterPipeline pipeline = new FilterPipeline(task);
    ToIntFunction<String> counts = failures.counts(task, nowNanos);
    return nodes.stream()
        .map(info ->
            NodeVerdict.of(
                info,
                pipeline.failedFilters(info).stream()
                    .map(filter -> refusal(filter, task, info))
                    .toList(),
                task.getServiceId(),
                counts.applyAsInt(info.id()),
                holders(task, info)))
        .toList();
  }

  private static NodeVerdict.Refusal refusal(Filter filter, Task task, NodeUsage info) {
    return new NodeVerdict.Refusal(filter.name(), filter.detail(task, info));
  }

  private List<PortHolder> holders(Task task, NodeUsage info) {
    List<PortHolder> holders = new ArrayList<>();
    for (HostModePort port : HostModePort.of(task)) {
      if (info.usesHostPort(port)) {
        view.tasksOfNode(info.id()).stream()
            .filter(other -> !other.getId().equals(task.getId()) && NodeUsage.isCharged(other))
            .filter(other -> HostModePort.of(other).contains(port))
            .forEach(other -> holders.add(new PortHolder(port, other.getId())));
      }
    }
    return holders;
  }

  private static List<Rank> ranking(List<NodeVerdict> verdicts) {
    return verdicts.stream()
        .filter(NodeVerdict::passes)
        .map(verdict ->
            new Rank(
                Rank.decisive(verdict.failures()),
                verdict.serviceTasks(),
                verdict.totalTasks(),
                verdict.nodeId()))
        .sorted(Comparator.naturalOrder())
        .toList();
  }

  private List<BranchShare> branches(Task task, List<NodeUsage> nodes) {
    if (!PreferenceTree.appliesTo(task)) {
      return List.of();
    }
    List<BranchShare> shares = new ArrayList<>();
    share(PreferenceTree.of(nodes, task), groupSize(task), new FilterPipeline(task), shares);
    return List.copyOf(shares);
  }

  /** Returns how many tasks would be placed together with this one, itself included. */
  private int groupSize(Task task) {
    long siblings =
        view.tasksOfService(task.getServiceId()).stream()
            .filter(other -> !other.getId().equals(task.getId()))
            .filter(other -> other.getSpecVersion() == task.getSpecVersion())
            .filter(other -> other.getStatus().getState() == TaskState.PENDING)
            .filter(other -> other.getNodeId().isEmpty())
            .filter(other -> other.getDesiredStateValue() < TaskState.SHUTDOWN_VALUE)
            .count();
    return Math.toIntExact(siblings + 1);
  }

  /** Computes the first round of {@link GroupPlacement}, assuming that every share fits. */
  private static void share(
      PreferenceTree tree, int count, FilterPipeline pipeline, List<BranchShare> shares) {
    if (tree.branches().isEmpty()) {
      return;
    }
    int total = tree.tasks() + count;
    int share = total / tree.branches().size();
    int remainder = total % tree.branches().size();
    for (PreferenceTree branch : tree.branches()) {
      int missing = Math.max(0, share - branch.tasks() + (remainder > 0 ? 1 : 0));
      remainder -= missing > 0 && remainder > 0 ? 1 : 0;
      List<NodeUsage> below = branch.nodesBelow();
      int passing = Math.toIntExact(below.stream().filter(pipeline::passes).count());
      shares.add(
          new BranchShare(
              branch.path(), branch.tasks(), branch.tasks() + missing, below.size(), passing));
      share(branch, missing, pipeline, shares);
    }
  }

  /** Returns whether the task had its node before scheduling, as tasks of global services do. */
  private boolean isPreassigned(Task task) {
    return (!task.getNodeId().isEmpty() && RecentFailures.isGlobal(view, task.getServiceId()))
        || (task.getStatus().getState() == TaskState.PENDING && !task.getNodeId().isEmpty());
  }

  /**
   * Returns a node's value for a spread descriptor: "" if it lacks the label; empty if the
   * scheduler ignores the descriptor.
   */
  public static Optional<String> spreadValue(String descriptor, Node node) {
    return PreferenceTree.level(descriptor).map(label -> label.apply(node));
  }

  /** Returns the plugins that a task needs, such as "volume driver nfs". */
  public static List<String> requiredPlugins(Task task) {
    return PluginFilter.required(task);
  }
}
