package dev.swarmsim.scheduler.mesh;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Ingress load balancer of one node. It distributes connections to a published port round-robin
 * over the service's tasks on all nodes (IPVS). Each node keeps its own position.
 */
public final class RoutingMesh {
  private final TreeMap<String, String> lastServed = new TreeMap<>();

  /** Creates a load balancer that starts at the first backend. */
  public RoutingMesh() {}

  /**
   * Returns the tasks behind an ingress port, by id.
   *
   * @param known the running tasks that the node knows of
   */
  public static List<Task> backends(List<Task> known, PortConfig.Protocol protocol, int port) {
    return known.stream()
        .filter(task -> publishes(task, protocol, port, PortConfig.PublishMode.INGRESS))
        .sorted(Comparator.comparing(Task::getId))
        .toList();
  }

  /** Returns whether a running task publishes the port in the given mode. */
  public static boolean publishes(
      Task task, PortConfig.Protocol protocol, int port, PortConfig.PublishMode mode) {
    return ports(task, mode)
        .anyMatch(published ->
            published.getProtocol() == protocol && published.getPublishedPort() == port);
  }

  /** Returns a running task's ports in the given mode. Host-mode ports come from its status. */
  public static Stream<PortConfig> ports(Task task, PortConfig.PublishMode mode) {
    List<PortConfig> ports =
        mode == PortConfig.PublishMode.HOST
            ? task.getStatus().getPortsList()
            : task.getEndpoint().getPortsList();
    return ports.stream().filter(port -> port.getPublishMode() == mode);
  }

  /** Picks the next backend; empty if the port has none. */
  public Optional<Task> next(List<Task> known, PortConfig.Protocol protocol, int port) {
    List<Task> backends = backends(known, protocol, port);
    String key = port + "/" + protocol;
    String last = lastServed.getOrDefault(key, "");
    Optional<Task> turn =
        backends.stream()
            .filter(task -> task.getId().compareTo(last) > 0)
            .findFirst()
            .or(() -> backends.stream().findFirst());
    turn.ifPresent(task -> lastServed.put(key, task.getId()));
    return turn;
  }
}
