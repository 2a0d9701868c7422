package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.json.TaskJson;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Selects tasks (moby, daemon/cluster/tasks.go). Labels are those of the service, and the name is
 * {@code SERVICE.SLOT.ID} or, without a slot, {@code SERVICE.NODE.ID}.
 */
public record TaskFilter(Filters filters) {
  private static final List<String> STATES =
      Arrays.stream(TaskState.values())
          .filter(state -> state != TaskState.UNRECOGNIZED)
          .map(TaskJson::state)
          .toList();

  public TaskFilter {
    filters.allowKeys(
        "_up-to-date", "desired-state", "id", "label", "name", "node", "runtime", "service");
    filters.allowConstants("desired-state", STATES);
  }

  /**
   * Returns the matching tasks.
   *
   * @throws EngineException 404 if the filter names a service or node that is not in these lists
   */
  public List<Task> select(List<Task> tasks, List<Service> services, List<Node> nodes) {
    Filters byId =
        filters
            .replacing("service", ids("service", Lookup.SERVICES, services))
            .replacing("node", ids("node", Lookup.NODES, nodes));
    Map<String, Service> servicesById = new TreeMap<>();
    services.forEach(service -> servicesById.put(service.getId(), service));
    return tasks.stream()
        .filter(task -> byId.matches("service", task.getServiceId()::equals))
        .filter(task -> byId.matches("node", task.getNodeId()::equals))
        .filter(task -> matches(task, servicesById.get(task.getServiceId())))
        .toList();
  }

  private <T> List<String> ids(String key, Lookup<T> lookup, List<T> all) {
    return filters.get(key).stream()
        .map(reference -> lookup.find(all, reference))
        .map(lookup.id())
        .toList();
  }

  private boolean matches(Task task, Service service) {
    return filters.matches("id", task.getId()::startsWith)
        && filters.matches("name", prefix -> Dns.containerName(task).startsWith(prefix))
        && filters.matches("runtime", "container"::equals)
        && filters.matchesConstant("desired-state", TaskJson.state(task.getDesiredState()))
        && filters.matchesSwarmLabels("label", task.getServiceAnnotations().getLabelsMap())
        && filters.matches(
            "_up-to-date", _ -> service != null && UpToDate.isCurrent(service, task));
  }
}
