package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.EngineVolumes;
import dev.swarmsim.simulator.engine.VolumeInfo;
import java.util.List;

/** Lists and prunes the volumes of one node. */
public final class VolumeBackend {
  private final EngineVolumes volumes;
  private final VirtualClock clock;

  VolumeBackend(EngineVolumes volumes, VirtualClock clock) {
    this.volumes = volumes;
    this.clock = clock;
  }

  public List<VolumeInfo> list(VolumeFilter filter) {
    return volumes.list().stream().filter(filter::matches).toList();
  }

  /**
   * Removes the unused volumes that match, named ones only with {@code all=true}, and returns their
   * names.
   */
  public List<String> prune(Filters filters) {
    var filter = new PruneFilter(filters, clock, "all", "label", "label!");
    filters.allowBooleans("all");
    return volumes.prune(
        filters.has("all") && filters.matchesBoolean("all", true),
        volume -> filter.matches(volume.labels(), volume.createdAtNanos()));
  }
}
