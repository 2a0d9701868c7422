package dev.swarmsim.scheduler.placement;

import dev.swarmsim.scheduler.model.Node;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Filter results and usage of one node for one task.
 *
 * @param nodeId the node's id
 * @param hostname as reported by the node; may be empty
 * @param refusals the filters that reject the node, in filter order; Docker reports only the first.
 *     Empty if the node can run the task
 * @param nanoCpus available CPU, in billionths of a CPU
 * @param memoryBytes available memory, in bytes
 * @param generic available units of each generic resource
 * @param serviceTasks active tasks of the task's service
 * @param totalTasks active tasks of all services
 * @param failures recent failures of the service and spec version
 * @param portHolders the tasks that use the requested host ports
 */
public record NodeVerdict(
    String nodeId,
    String hostname,
    List<Refusal> refusals,
    long nanoCpus,
    long memoryBytes,
    SortedMap<String, Long> generic,
    int serviceTasks,
    int totalTasks,
    int failures,
    List<PortHolder> portHolders) {
  /** The one filter whose refusal is a lack of room. A taken host port or a limit is none. */
  public static final String RESOURCES = "resources";

  public NodeVerdict {
    refusals = List.copyOf(refusals);
    generic = Collections.unmodifiableSortedMap(new TreeMap<>(generic));
    portHolders = List.copyOf(portHolders);
  }

  /**
   * Rejection by one filter.
   *
   * @param filter the filter's name, e.g. "resources"
   * @param detail what exactly is missing: "needs 2 CPUs, 0.5 left"
   */
  public record Refusal(String filter, String detail) {}

  /**
   * A task that uses a host port.
   *
   * @param port the port
   * @param taskId the task that publishes it on the node
   */
  public record PortHolder(HostModePort port, String taskId) {}

  /** Returns whether the node can run the task. */
  public boolean passes() {
    return refusals.isEmpty();
  }

  /** Returns the first rejection, which is the one that Docker reports. */
  public Optional<Refusal> firstRefusal() {
    return refusals.stream().findFirst();
  }

  static NodeVerdict of(
      NodeUsage info,
      List<Refusal> refusals,
      String serviceId,
      int failures,
      List<PortHolder> holders) {
    Node node = info.node();
    AvailableResources left = info.available();
    return new NodeVerdict(
        node.getId(),
        node.getDescription().getHostname(),
        refusals,
        left.nanoCpus(),
        left.memoryBytes(),
        left.generic(),
        info.activeTasksOf(serviceId),
        info.activeTasks(),
        failures,
        holders);
  }
}
