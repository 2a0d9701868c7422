package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.GenericResource;
import dev.swarmsim.scheduler.model.Task;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;

/**
 * The environment variables that list a task's generic resources, such as {@code
 * DOCKER_RESOURCE_GPU=GPU-1f,GPU-2c} (SwarmKit, {@code api/genericresource/string.go}).
 */
final class ResourceVariables {
  private ResourceVariables() {}

  static List<String> of(Task task) {
    var byKind = new TreeMap<String, String>();
    for (GenericResource unit : task.getAssignedGenericList()) {
      String value = unit.getName().isEmpty() ? Long.toString(unit.getCount()) : unit.getName();
      byKind.merge(unit.getKind(), value, (first, next) -> first + "," + next);
    }
    return byKind.entrySet().stream()
        .map(kind ->
            "DOCKER_RESOURCE_" + kind.getKey().toUpperCase(Locale.ROOT) + "=" + kind.getValue())
        .toList();
  }
}
