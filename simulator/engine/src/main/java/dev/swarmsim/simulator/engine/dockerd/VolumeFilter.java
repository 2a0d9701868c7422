package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.engine.VolumeInfo;

/** Selects volumes (moby, volume/service/convert.go). Names are regular expressions. */
public record VolumeFilter(Filters filters) {
  public VolumeFilter {
    filters.allowKeys("dangling", "driver", "label", "name");
    filters.allowBooleans("dangling");
  }

  boolean matches(VolumeInfo volume) {
    return filters.matchesPattern("name", volume.name())
        && filters.matches("driver", volume.driver()::equals)
        && filters.matchesBoolean("dangling", volume.users() == 0)
        && filters.matchesLabels("label", volume.labels());
  }
}
