package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.Service;

/** Selects services (moby, daemon/cluster/services.go). */
public record ServiceFilter(Filters filters) {
  public ServiceFilter {
    filters.allowKeys("id", "label", "mode", "name", "runtime");
  }

  boolean matches(Service service) {
    Annotations annotations = service.getSpec().getAnnotations();
    return filters.matches("id", service.getId()::startsWith)
        && filters.matches("name", annotations.getName()::startsWith)
        && filters.matches("mode", mode(service)::equals)
        && filters.matches("runtime", "container"::equals)
        && filters.matchesSwarmLabels("label", annotations.getLabelsMap());
  }

  private static String mode(Service service) {
    return switch (service.getSpec().getModeCase()) {
      case REPLICATED, MODE_NOT_SET -> "replicated";
      case GLOBAL -> "global";
      case REPLICATED_JOB -> "replicated-job";
      case GLOBAL_JOB -> "global-job";
    };
  }
}
