package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.model.GenericResource;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Resources;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Checks that an assignment does not overcommit its node: for each resource that the task reserves,
 * the total reservations fit. A node that shrinks later is left to the constraint enforcer.
 */
final class NoOvercommit extends StoreCheck {
  NoOvercommit(SharedHistory shared, Consumer<Violation> violations) {
    super("no-overcommit", violations);
  }

  @Override
  public void committed(StoreCommit commit) {
    // Check each node once, for all resources that its new tasks reserve.
    var newcomers = new TreeMap<String, Resources.Builder>();
    eachTask(
        commit,
        event ->
            assigned(event)
                .filter(task -> task.getSpec().getReservations().getSerializedSize() > 0)
                .ifPresent(task ->
                    newcomers
                        .computeIfAbsent(task.getNodeId(), _ -> Resources.newBuilder())
                        .mergeFrom(task.getSpec().getReservations())));
    newcomers.forEach((nodeId, reserved) ->
        commit
            .store()
            .get(ObjectKind.NODE, nodeId)
            .ifPresent(node -> check(commit, node, reserved.build())));
  }

  private void check(StoreCommit commit, Node node, Resources newcomers) {
    List<Task> charged =
        commit.store().tasksOfNode(node.getId()).stream()
            .filter(StoreCheck::holdsResources)
            .toList();
    if (newcomers.getNanoCpus() > 0) {
      check(commit, node, charged, "nano CPUs", Resources::getNanoCpus);
    }
    if (newcomers.getMemoryBytes() > 0) {
      check(commit, node, charged, "bytes of memory", Resources::getMemoryBytes);
    }
    newcomers.getGenericList().stream()
        .map(GenericResource::getKind)
        .distinct()
        .forEach(kind -> check(commit, node, charged, kind, resources -> generic(resources, kind)));
  }

  private void check(
      StoreCommit commit,
      Node node,
      List<Task> charged,
      String what,
      ToLongFunction<Resources> amount) {
    long reserved =
        charged.stream()
            .mapToLong(task -> amount.applyAsLong(task.getSpec().getReservations()))
            .sum();
    long offered = amount.applyAsLong(node.getDescription().getResources());
    if (reserved > offered) {
      report(
          commit,
          "node %s was given tasks that reserve %d %s, and has %d"
              .formatted(node.getDescription().getHostname(), reserved, what, offered));
    }
  }

  /** Sums a generic resource: a discrete resource adds its count, a named one adds 1. */
  private static long generic(Resources resources, String kind) {
    return resources.getGenericList().stream()
        .filter(piece -> piece.getKind().equals(kind))
        .mapToLong(piece -> piece.getName().isEmpty() ? piece.getCount() : 1)
        .sum();
  }
}
