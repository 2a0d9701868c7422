package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Task;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Assigns tasks to nodes (SwarmKit, {@code scheduler/scheduler.go}). An instance serves one pass
 * over one snapshot. Each placement is added to the node's usage, so later groups see it.
 *
 * <p>Nodes rank by recent failures, once these reach a threshold; then by active tasks of the
 * service; then by total active tasks. CPU and memory only filter nodes and never rank them.
 * SwarmKit breaks ties randomly; here the lower node id wins, so that runs are reproducible.
 */
public final class Scheduler {
  /** The order of tasks in a group. */
  static final Comparator<Task> BY_SLOT =
      Comparator.comparingLong(Task::getSlot).thenComparing(Task::getId);

  private final NodeSet nodeSet;
  private final RecentFailures failures;
  private final long nowNanos;
  private final SingleTaskPlacement single;

  /**
   * Creates a scheduler for one pass.
   *
   * @param nodes the usage of every node, including its tasks
   * @param failures which nodes to avoid
   * @param nowNanos the virtual time of the pass
   */
  public Scheduler(List<NodeUsage> nodes, RecentFailures failures, long nowNanos) {
    this(NodeSet.of(nodes), failures, nowNanos);
  }

  Scheduler(NodeSet nodeSet, RecentFailures failures, long nowNanos) {
    this.nodeSet = nodeSet;
    this.failures = failures;
    this.nowNanos = nowNanos;
    this.single = new SingleTaskPlacement(nodeSet);
  }

  /**
   * Result of placing a group.
   *
   * @param placements the placed tasks, ordered by slot
   * @param unplaced the tasks without a suitable node
   * @param explanation why no node was suitable; meaningless if all tasks were placed
   */
  public record Outcome(
      List<Placed> placements, List<Task> unplaced, FilterRejections explanation) {
    public Outcome {
      placements = List.copyOf(placements);
      unplaced = List.copyOf(unplaced);
    }
  }

  /**
   * Result of checking a preassigned task.
   *
   * @param placed the task on its node; empty if it cannot run there
   * @param explanation why it cannot run there; has no entries if the node is unknown
   */
  public record Confirmation(Optional<Placed> placed, FilterRejections explanation) {}

  /**
   * Places tasks that share service and spec version.
   *
   * @param group at least one task; placed in the order of (slot, id)
   */
  public Outcome place(List<Task> group) {
    Task sample = group.get(0);
    if (group.size() == 1 && !PreferenceTree.appliesTo(sample)) {
      Optional<Placed> placed = placeAlone(sample);
      if (placed.isPresent()) {
        return new Outcome(List.of(placed.get()), List.of(), FilterRejections.NONE);
      }
    }
    return placeTogether(group.stream().sorted(BY_SLOT).toList());
  }

  /** Places one task like {@link #place}, but ranks all nodes to find the runner-up. */
  Outcome placeWithRunnerUp(Task task) {
    return placeTogether(List.of(task));
  }

  private Outcome placeTogether(List<Task> ordered) {
    Task sample = ordered.get(0);
    PreferenceTree tree = PreferenceTree.of(nodeSet.nodes(), sample);
    return new GroupPlacement(ordered, failures.counts(sample, nowNanos), single::charge).run(tree);
  }

  /** Checks that a preassigned task can run on its node, and reserves its resources if so. */
  public Confirmation confirm(Task preassigned) {
    FilterPipeline pipeline = new FilterPipeline(preassigned);
    Optional<NodeUsage> info = nodeSet.node(preassigned.getNodeId()).filter(pipeline::passes);
    return new Confirmation(
        info.map(node -> charged(preassigned, node, failures.counts(preassigned, nowNanos))),
        pipeline.explain());
  }

  private Optional<Placed> placeAlone(Task task) {
    ToIntFunction<String> counts = failures.counts(task, nowNanos);
    Optional<ToIntFunction<String>> known =
        failures.knowsAny(task) ? Optional.of(counts) : Optional.empty();
    return single
        .best(task, new FilterPipeline(task), known)
        .map(node -> charged(task, node, counts));
  }

  private Placed charged(Task task, NodeUsage node, ToIntFunction<String> counts) {
    CandidateNode winner =
        new CandidateNode(node, counts.applyAsInt(node.id()), task.getServiceId());
    Placed placed =
        new Placed(task, node, node.available().choose(task.getSpec().getReservations()))
            .withRanking(winner, winner, Placed.Candidates.NONE);
    single.charge(placed);
    return placed;
  }
}
