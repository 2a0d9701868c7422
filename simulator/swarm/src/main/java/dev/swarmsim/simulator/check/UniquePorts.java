package dev.swarmsim.simulator.check;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreEvent;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Checks that a host-mode port is unique on its node when a task is assigned, and that an ingress
 * port is unique in the swarm. Each protocol has its own ports.
 */
final class UniquePorts extends StoreCheck {
  UniquePorts(SharedHistory shared, Consumer<Violation> violations) {
    super("unique-ports", violations);
  }

  @Override
  public void committed(StoreCommit commit) {
    eachTask(commit, event -> assigned(event).ifPresent(task -> checkHostPorts(commit, task)));
    for (StoreEvent<?> event : commit.events()) {
      if (event.about(ObjectKind.SERVICE).filter(UniquePorts::changesIngress).isPresent()) {
        checkIngressPorts(commit);
        return;
      }
    }
  }

  private static boolean changesIngress(StoreEvent<Service> change) {
    return change
        .after()
        .filter(after -> after.getEndpoint().getPortsCount() > 0)
        .filter(after ->
            change
                .before()
                .filter(before -> before.getEndpoint().equals(after.getEndpoint()))
                .isEmpty())
        .isPresent();
  }

  private void checkHostPorts(StoreCommit commit, Task task) {
    List<String> own = published(task.getEndpoint().getPortsList(), PortConfig.PublishMode.HOST);
    if (own.isEmpty()) {
      return;
    }
    for (Task other : commit.store().tasksOfNode(task.getNodeId())) {
      if (holdsResources(other) && !other.getId().equals(task.getId())) {
        for (String port :
            published(other.getEndpoint().getPortsList(), PortConfig.PublishMode.HOST)) {
          if (own.contains(port)) {
            report(
                commit,
                "%s was assigned to a node where task %s already uses host port %s"
                    .formatted(describe(task), other.getId(), port));
          }
        }
      }
    }
  }

  private void checkIngressPorts(StoreCommit commit) {
    var owners = new TreeMap<String, String>();
    for (Service service : commit.store().all(ObjectKind.SERVICE)) {
      String name = service.getSpec().getAnnotations().getName();
      for (String port :
          published(service.getEndpoint().getPortsList(), PortConfig.PublishMode.INGRESS)) {
        String owner = owners.putIfAbsent(port, name);
        if (owner != null && !owner.equals(name)) {
          report(
              commit, "services %s and %s both have ingress port %s".formatted(owner, name, port));
        }
      }
    }
  }

  private static List<String> published(List<PortConfig> ports, PortConfig.PublishMode mode) {
    return ports.isEmpty()
        ? List.of()
        : ports.stream()
            .filter(port -> port.getPublishMode() == mode && port.getPublishedPort() != 0)
            .map(port -> port.getPublishedPort() + "/" + port.getProtocol())
            .toList();
  }
}
