package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes a swarm file in one line. */
public final class ImportSummary {
  private static final int MAX_NAMES = 5;

  private ImportSummary() {}

  /**
   * Returns a text such as {@code 3 managers, 9 workers, 6 services, 28 running tasks; down:
   * worker-2}.
   */
  public static String of(SwarmFile file) {
    StoreSnapshot objects = file.objects();
    Set<String> live =
        objects.getNodesList().stream()
            .filter(file::isUp)
            .map(Node::getId)
            .collect(Collectors.toSet());
    long running =
        objects.getTasksList().stream()
            .filter(task ->
                task.getStatus().getState() == TaskState.RUNNING && live.contains(task.getNodeId()))
            .count();
    List<String> down =
        objects.getNodesList().stream()
            .filter(node -> !file.isUp(node))
            .map(node -> file.machine(node.getId()))
            .sorted(NaturalOrder.INSTANCE)
            .toList();
    return String.join(
            ", ",
            Prose.count(file.machines(NodePlan.Part.MANAGER).size(), "manager"),
            Prose.count(file.machines(NodePlan.Part.WORKER).size(), "worker"),
            Prose.count(objects.getServicesCount(), "service"),
            Prose.count(running, "running task"))
        + (down.isEmpty() ? "" : "; down: " + names(down))
        + (file.hasQuorum() ? "" : "; no quorum");
  }

  /** Lists the first few names, and counts the rest. */
  public static String names(Collection<String> names) {
    return names.stream().limit(MAX_NAMES).collect(Collectors.joining(", "))
        + (names.size() > MAX_NAMES ? " and " + (names.size() - MAX_NAMES) + " more" : "");
  }
}
