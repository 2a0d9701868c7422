package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.TieBreak;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Resource usage and task counts of all nodes, including decisions that are not yet committed. It
 * is built once per leader term and updated incrementally, so running tasks add no cost to a
 * scheduling pass.
 *
 * <p>A node that has tasks but no node object is tracked, but not listed.
 */
final class NodeSet {
  // Used only for lookups; iteration order affects no result.
  private final Map<String, NodeUsage> byId = new LinkedHashMap<>();
  private final Map<String, Integer> activeByService = new LinkedHashMap<>();

  /** Decisions that are proposed but not yet committed, by task id. */
  private final Map<String, Placed> written = new LinkedHashMap<>();

  /** Cached list of the known nodes, ordered by id; cleared when one is added or removed. */
  private Optional<List<NodeUsage>> ordered = Optional.empty();

  private TieBreak tieBreak = TieBreak.BY_ID;

  /** Builds the set from the nodes and tasks in a store. */
  static NodeSet of(StoreView view) {
    NodeSet nodeSet = new NodeSet();
    view.all(ObjectKind.NODE).forEach(nodeSet::enter);
    view.all(ObjectKind.TASK).forEach(nodeSet::charge);
    return nodeSet;
  }

  /** Builds the set from nodes whose tasks the caller has already added. */
  static NodeSet of(List<NodeUsage> nodes) {
    NodeSet nodeSet = new NodeSet();
    nodes.forEach(info -> nodeSet.byId.put(info.id(), info));
    return nodeSet;
  }

  /** Sets the order of {@link #nodes}, which decides between equal nodes. */
  void breakTiesBy(TieBreak next) {
    if (!next.equals(tieBreak)) {
      tieBreak = next;
      ordered = Optional.empty();
    }
  }

  /** Returns the nodes, by default ordered by id. Each node's position is its index in the list. */
  List<NodeUsage> nodes() {
    if (ordered.isEmpty()) {
      List<NodeUsage> known = new ArrayList<>(byId.size());
      for (NodeUsage info : byId.values()) {
        if (info.isKnown()) {
          known.add(info);
        }
      }
      known.sort(
          tieBreak.number() == 0
              ? NodeUsage.BY_ID
              : Comparator.comparing(NodeUsage::id, tieBreak.order()));
      for (int i = 0; i < known.size(); i++) {
        known.get(i).setPosition(i);
      }
      ordered = Optional.of(known);
    }
    return ordered.get();
  }

  /** Returns the usage of a node; empty if the node does not exist. */
  Optional<NodeUsage> node(String id) {
    return Optional.ofNullable(byId.get(id)).filter(NodeUsage::isKnown);
  }

  /**
   * Returns the number of the service's active tasks added through this set. Tasks already on the
   * nodes passed to {@link #of(List)} are not counted.
   */
  int activeTasksOf(String serviceId) {
    return activeByService.getOrDefault(serviceId, 0);
  }

  /** Applies a node event. */
  void nodeChanged(StoreEvent<Node> change) {
    if (change.after().isPresent()) {
      enter(change.after().get());
      return;
    }
    NodeUsage info = byId.get(change.object().getId());
    if (info != null) {
      info.markDeleted();
      ordered = Optional.empty();
      dropIfUseless(info);
    }
  }

  /** Applies a task event. */
  void taskChanged(StoreEvent<Task> change) {
    Placed expected = written.isEmpty() ? null : written.remove(change.object().getId());
    if (expected != null) {
      if (change.after().isPresent() && isWhatWasWritten(expected, change.after().get())) {
        return;
      }
      release(expected);
    }
    if (change.before().isPresent()
        && change.after().isPresent()
        && chargesTheSame(change.before().get(), change.after().get())) {
      return;
    }
    change.before().ifPresent(this::discharge);
    change.after().ifPresent(this::charge);
  }

  /** Removes a task from its node's usage. */
  void forget(Task task) {
    discharge(task);
  }

  /** Adds a placement to its node's usage. */
  void charge(Placed placed) {
    placed.charge();
    countActive(placed.task(), 1);
  }

  /** Reverts a placement. */
  void release(Placed placed) {
    placed.release();
    countActive(placed.task(), -1);
  }

  /** Marks a placement as proposed, so that its commit is not counted a second time. */
  void written(Placed placed) {
    written.put(placed.taskId(), placed);
  }

  /** Reverts a proposed placement that will not be committed. */
  void notWritten(Placed placed) {
    if (written.remove(placed.taskId(), placed)) {
      release(placed);
    }
  }

  private void enter(Node node) {
    NodeUsage info = byId.get(node.getId());
    if (info == null) {
      byId.put(node.getId(), new NodeUsage(node));
      ordered = Optional.empty();
    } else {
      if (!info.isKnown()) {
        ordered = Optional.empty();
      }
      info.update(node);
    }
  }

  private void charge(Task task) {
    if (isCharged(task)) {
      NodeUsage info = byId.computeIfAbsent(task.getNodeId(), NodeUsage::unknown);
      info.add(task);
      info.touch();
      countActive(task, 1);
    }
  }

  private void discharge(Task task) {
    if (isCharged(task)) {
      NodeUsage info = byId.computeIfAbsent(task.getNodeId(), NodeUsage::unknown);
      info.remove(task);
      info.touch();
      countActive(task, -1);
      dropIfUseless(info);
    }
  }

  private void dropIfUseless(NodeUsage info) {
    if (!info.isKnown() && info.isEmpty()) {
      byId.remove(info.id());
    }
  }

  private void countActive(Task task, int change) {
    if (NodeUsage.isActive(task)) {
      int sum = activeByService.getOrDefault(task.getServiceId(), 0) + change;
      if (sum == 0) {
        activeByService.remove(task.getServiceId());
      } else {
        activeByService.put(task.getServiceId(), sum);
      }
    }
  }

  private static boolean isCharged(Task task) {
    return NodeUsage.isCharged(task) && !task.getNodeId().isEmpty();
  }

  private static boolean isWhatWasWritten(Placed expected, Task after) {
    return isCharged(after)
        && after.getNodeId().equals(expected.nodeId())
        && after.getDesiredState() == expected.task().getDesiredState();
  }

  /**
   * Returns whether usage is unaffected, as it is by most task updates, which change only the
   * state.
   */
  private static boolean chargesTheSame(Task before, Task after) {
    return isCharged(before) == isCharged(after)
        && (!isCharged(after)
            || (before.getNodeId().equals(after.getNodeId())
                && NodeUsage.isActive(before) == NodeUsage.isActive(after)
                && before.getSpec().equals(after.getSpec())
                && before.getEndpoint().equals(after.getEndpoint())
                && before.getAssignedGenericList().equals(after.getAssignedGenericList())));
  }
}
