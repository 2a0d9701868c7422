package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Task;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/** Places one group of identical tasks. Each instance is used once. */
final class GroupPlacement {
  private final Task sample;
  private final FilterPipeline pipeline;
  private final ToIntFunction<String> failures;
  private final Deque<Task> waiting;
  private final List<Placed> placements = new ArrayList<>();
  private final Consumer<Placed> charge;

  /**
   * Creates the placement for a group.
   *
   * @param group the tasks in placement order; at least one
   * @param failures recent failures of such tasks by node id
   * @param charge adds a placement to its node's usage
   */
  GroupPlacement(List<Task> group, ToIntFunction<String> failures, Consumer<Placed> charge) {
    this.sample = group.get(0);
    this.pipeline = new FilterPipeline(sample);
    this.failures = failures;
    this.waiting = new ArrayDeque<>(group);
    this.charge = charge;
  }

  Scheduler.Outcome run(PreferenceTree tree) {
    onTree(waiting.size(), tree);
    return new Scheduler.Outcome(placements, List.copyOf(waiting), pipeline.explain());
  }

  /** Places up to {@code count} tasks in the subtree and returns how many were placed. */
  private int onTree(int count, PreferenceTree tree) {
    return tree.branches().isEmpty() ? onLeaf(count, tree) : onBranches(count, tree);
  }

  /**
   * Balances tasks across branches. Shares are computed from the branches' task counts before this
   * group; tasks placed since then only reduce the number still to place.
   */
  private int onBranches(int count, PreferenceTree tree) {
    List<PreferenceTree> usable = new ArrayList<>(tree.branches());
    int placed = 0;
    boolean progress = true;
    while (placed < count && !usable.isEmpty() && progress) {
      int total = usable.stream().mapToInt(PreferenceTree::tasks).sum() + count - placed;
      int share = total / usable.size();
      int remainder = total % usable.size();
      progress = false;
      for (PreferenceTree branch : List.copyOf(usable)) {
        int missing = share - branch.tasks() + (remainder > 0 ? 1 : 0);
        if (missing <= 0) {
          continue;
        }
        int got = onTree(missing, branch);
        placed += got;
        progress = true;
        if (got < missing) {
          usable.remove(branch);
        } else if (remainder > 0) {
          remainder--;
        }
      }
    }
    return placed;
  }

  /** Fills the best node to the level of the next best, and so on, then goes round-robin. */
  private int onLeaf(int count, PreferenceTree leaf) {
    List<CandidateNode> passing = passing(leaf.nodes());
    List<CandidateNode> nodes = best(count, passing);
    if (nodes.isEmpty()) {
      return 0;
    }
    var field = new Placed.Candidates(passing.size(), leaf.path());
    var full = new BitSet(nodes.size());
    int placed = 0;
    int at = 0;
    while (placed < count && !waiting.isEmpty()) {
      CandidateNode node = nodes.get(at % nodes.size());
      CandidateNode next = nodes.get((at + 1) % nodes.size());
      boolean lastOfBest = at + 1 == nodes.size() && passing.size() > nodes.size();
      assign(waiting.removeFirst(), node, lastOfBest ? passing.get(at + 1) : next, field);
      placed++;
      if (placed == count) {
        break;
      }
      if (at + 1 >= nodes.size() || next.isBetterThan(node)) {
        at++;
      }
      int first = at;
      while (full.get(at % nodes.size()) || !pipeline.passes(nodes.get(at % nodes.size()).info())) {
        full.set(at % nodes.size());
        at++;
        if (at - first == nodes.size()) {
          return placed;
        }
      }
    }
    return placed;
  }

  private List<CandidateNode> passing(List<NodeUsage> nodes) {
    List<CandidateNode> passing = new ArrayList<>();
    for (NodeUsage info : nodes) {
      if (pipeline.passes(info)) {
        passing.add(new CandidateNode(info, failures.applyAsInt(info.id()), sample.getServiceId()));
      }
    }
    return passing;
  }

  /** Returns up to {@code count} candidates, best first. */
  private static List<CandidateNode> best(int count, List<CandidateNode> passing) {
    Collections.sort(passing);
    return passing.size() <= count ? passing : passing.subList(0, count);
  }

  private void assign(
      Task task, CandidateNode node, CandidateNode runnerUp, Placed.Candidates field) {
    var units = node.info().available().choose(task.getSpec().getReservations());
    Placed placed = new Placed(task, node.info(), units).withRanking(node, runnerUp, field);
    charge.accept(placed);
    node.addTask();
    placements.add(placed);
  }
}
