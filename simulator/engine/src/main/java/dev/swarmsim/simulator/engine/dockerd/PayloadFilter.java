package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.scheduler.model.Annotations;

/**
 * Selects secrets or configs: {@code name} matches a prefix, {@code names} the whole name of a
 * secret.
 */
public record PayloadFilter(Filters filters) {
  public PayloadFilter {
    filters.allowKeys("id", "label", "name", "names");
  }

  boolean matches(String id, Annotations annotations) {
    return filters.matches("id", id::startsWith)
        && filters.matches("name", annotations.getName()::startsWith)
        && filters.matches("names", annotations.getName()::equals)
        && filters.matchesSwarmLabels("label", annotations.getLabelsMap());
  }
}
