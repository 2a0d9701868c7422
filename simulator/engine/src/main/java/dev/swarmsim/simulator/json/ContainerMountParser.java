package dev.swarmsim.simulator.json;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import java.util.Locale;

/**
 * Parses the mounts of a container from {@code Binds} ({@code name:/data:ro}), {@code Mounts} and
 * anonymous {@code Volumes}.
 */
final class ContainerMountParser {
  private ContainerMountParser() {}

  static void addTo(ContainerSpec.Builder spec, JsonFields config, JsonFields host) {
    for (String bind : host.texts("Binds")) {
      spec.addMounts(bind(bind));
    }
    for (JsonFields mount : host.objects("Mounts", "Mount")) {
      // Validated first, because containers and services have different errors for the type.
      Mount.Type type = type(mount.text("Type").orElse(""));
      MountShapes.MOUNT.readInto(mount, spec.addMountsBuilder().setType(type));
    }
    for (String target : config.tree("Volumes").keySet()) {
      boolean mounted =
          spec.getMountsList().stream().anyMatch(mount -> mount.getTarget().equals(target));
      if (!mounted) {
        spec.addMounts(Mount.newBuilder().setType(Mount.Type.VOLUME).setTarget(target));
      }
    }
  }

  private static Mount.Type type(String word) {
    try {
      return Mount.Type.valueOf(word.toUpperCase(Locale.ROOT));
    } catch (IllegalArgumentException unknown) {
      throw new JsonException("mount type unknown: \"" + word + "\"");
    }
  }

  private static Mount bind(String text) {
    String[] parts = text.split(":", -1);
    boolean alone = parts.length == 1;
    String source = alone ? "" : parts[0];
    boolean path = source.startsWith("/");
    Mount.Builder mount =
        Mount.newBuilder()
            .setType(path ? Mount.Type.BIND : Mount.Type.VOLUME)
            .setSource(source)
            .setTarget(alone ? parts[0] : parts[1])
            .setReadOnly(parts.length > 2 && (',' + parts[2] + ',').contains(",ro,"));
    if (!mount.getTarget().startsWith("/")) {
      throw new JsonException(
          "invalid volume specification: '%s': invalid mount config: mount path must be absolute"
              .formatted(text));
    }
    if (path) {
      // Unlike Mounts, Binds creates a missing source directory.
      mount.getBindBuilder().setCreateMountpoint(true);
    }
    return mount.build();
  }
}
