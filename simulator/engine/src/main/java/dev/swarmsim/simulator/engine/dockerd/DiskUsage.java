package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.Engine;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.LocalImage;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.engine.image.Image;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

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
    return writtenBytes(container) + engine.imageOf(container).map(Image::sizeBytes).orElse(0L);
  }

  /** Returns the images that disk usage reports list. */
  public List<LocalImage> images() {
    return engine.content().images().stream().filter(local -> !local.intermediate()).toList();
  }

  /** Returns the size of the selected images, counting each layer once. */
  public long layerBytes(Predicate<ImageInfo> selected) {
    return layers(selected).values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the size of those layers of an image that other images have too. */
  public long sharedBytes(LocalImage image) {
    Map<String, Long> elsewhere = layers(other -> !other.id().equals(image.info().id()));
    return image.image().layers().stream()
        .mapToLong(layer -> elsewhere.getOrDefault(layer.diffId(), 0L))
        .sum();
  }

  private Map<String, Long> layers(Predicate<ImageInfo> selected) {
    var sizes = new TreeMap<String, Long>();
    images().stream()
        .filter(local -> selected.test(local.info()))
        .flatMap(local -> local.image().layers().stream())
        .forEach(layer -> sizes.put(layer.diffId(), layer.sizeBytes()));
    return sizes;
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
    Map<String, Long> sizes = layers(_ -> true);
    engine.containers().forEach(container -> sizes.put(container.id(), writtenBytes(container)));
    engine.volumes().list().forEach(volume -> sizes.put(volume.mountpoint(), volumeBytes(volume)));
    return sizes;
  }
}
