package dev.swarmsim.simulator.dockerd;

import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.VolumeInfo;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * Measures the disk space of one node's images, containers and volumes (moby,
 * daemon/disk_usage.go).
 */
public final class DiskUsage {
  private final Engine engine;

  DiskUsage(Engine engine) {
    this.engine = engine;
  }

  /** Returns the size of the files that a container has created or changed ({@code SizeRw}). */
  public long writtenBytes(Container container) {
    return engine.lifecycle().writtenBytes(container.id());
  }

  /** Returns the size of a container including its image ({@code SizeRootFs}). */
  public long virtualBytes(Container container) {
    String image = container.task().getSpec().getContainer().getImage();
    return writtenBytes(container)
        + engine
            .images()
            .find(image)
            .map(ImageInfo::sizeBytes)
            .orElseGet(ImageName.of(image)::sizeBytes);
  }

  /** Returns the size of the files in a volume. */
  public long volumeBytes(VolumeInfo volume) {
    return engine.volumes().sizeBytes(volume.name());
  }

  /**
   * Starts to measure a prune. The result supplies the size of the objects removed since this call.
   */
  public LongSupplier trackReclaimed() {
    Map<String, Long> before = sizes();
    return () -> {
      var removed = new TreeMap<>(before);
      removed.keySet().removeAll(sizes().keySet());
      return removed.values().stream().mapToLong(Long::longValue).sum();
    };
  }

  private Map<String, Long> sizes() {
    var sizes = new TreeMap<String, Long>();
    engine.images().list().forEach(image -> sizes.put(image.id(), image.sizeBytes()));
    engine.containers().forEach(container -> sizes.put(container.id(), writtenBytes(container)));
    engine.volumes().list().forEach(volume -> sizes.put(volume.mountpoint(), volumeBytes(volume)));
    return sizes;
  }
}
