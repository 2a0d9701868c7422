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

  private final Books books;
  private final RecentFailures failures;
  private final long nowNanos;
  private final LonePlacement lone;

  /**
   * Creates a scheduler for one pass.
   *
   * @param nodes the usage of every node, including its tasks
   * @param failures which nodes to avoid
   * @param nowNanos the virtual time of the pass
   */
  public Scheduler(List<NodeInfo> nodes, RecentFailures failures, long nowNanos) {
    this(Books.of(nodes), failures, nowNanos);
  }

  Scheduler(Books books, RecentFailures failures, long nowNanos) {
    this.books = books;
    this.failures = failures;
    this.nowNanos = nowNanos;
    this.lone = new LonePlacement(books);
  }

  /**
   * Result of placing a group.
   *
   * @param placements the placed tasks, ordered by slot
   * @param unplaced the tasks without a suitable node
   * @param explanation why no node was suitable; meaningless if all tasks were placed
   */
  public record Outcome(List<Placed> placements, List<Task> unplaced, Explanation explanation) {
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
  public record Confirmation(Optional<Placed> placed, Explanation explanation) {}

  /**
   * Places tasks that share service and spec version.
   *
   * @param group at least one task; placed in the order of (slot, id)
   */
  public Outcome place(List<Task> group) {
    Task sample = group.get(0);
    if (group.size() == 1 && !PreferenceTree.isWanted(sample)) {
      Optional<Placed> placed = placeAlone(sample);
      if (placed.isPresent()) {
        return new Outcome(List.of(placed.get()), List.of(), Explanation.NONE);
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
    PreferenceTree tree = PreferenceTree.of(books.nodes(), sample);
    return new GroupPlacement(ordered, failures.counts(sample, nowNanos), lone::charge).run(tree);
  }

  /** Checks that a preassigned task can run on its node, and reserves its resources if so. */
  public Confirmation confirm(Task preassigned) {
    Pipeline pipeline = new Pipeline(preassigned);
    Optional<NodeInfo> info = books.node(preassigned.getNodeId()).filter(pipeline::passes);
    return new Confirmation(
        info.map(node -> charged(preassigned, node, failures.counts(preassigned, nowNanos))),
        pipeline.explain());
  }

  private Optional<Placed> placeAlone(Task task) {
    ToIntFunction<String> counts = failures.counts(task, nowNanos);
    Optional<ToIntFunction<String>> known =
        failures.knowsAny(task) ? Optional.of(counts) : Optional.empty();
    return lone.best(task, new Pipeline(task), known).map(node -> charged(task, node, counts));
  }

  private Placed charged(Task task, NodeInfo node, ToIntFunction<String> counts) {
    Candidate winner = new Candidate(node, counts.applyAsInt(node.id()), task.getServiceId());
    Placed placed =
        new Placed(task, node, node.available().choose(task.getSpec().getReservations()))
            .because(winner, winner, Placed.Field.NONE);
    lone.charge(placed);
    return placed;
  }
}
