package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.Mount;
import java.util.Map;

/** Mounts in the JSON of the Engine API. */
public final class MountJson {
  private MountJson() {}

  /** Returns an element of {@code HostConfig.Mounts}, with its options. */
  public static Map<String, Object> of(Mount mount) {
    return MountShapes.MOUNT.write(mount);
  }
}
