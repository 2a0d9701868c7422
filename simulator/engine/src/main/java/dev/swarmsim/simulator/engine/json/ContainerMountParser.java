package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.text.json.JsonView;
import java.util.Set;
import java.util.TreeSet;

/**
 * Parses the mounts of a container from {@code Binds} ({@code name:/data:ro}), {@code Mounts} and
 * anonymous {@code Volumes}. Invalid ones are rejected later, when the container is created.
 */
final class ContainerMountParser {
  private ContainerMountParser() {}

  static void addTo(ContainerSpec.Builder spec, ContainerSettings settings) {
    String driver = settings.host().text("VolumeDriver");
    for (String bind : settings.host().texts("Binds")) {
      spec.addMounts(BindSpec.of(bind).mount(driver));
    }
    for (JsonView mount : settings.host().objects("Mounts")) {
      if (mount.text("Type").matches("bind|volume|tmpfs")) {
        MountShapes.MOUNT.readInto(
            JsonFields.root("Mount", mount.fields()), spec.addMountsBuilder());
      }
    }
    Set<String> mounted = new TreeSet<>(settings.host().map("Tmpfs").keySet());
    spec.getMountsList().forEach(mount -> mounted.add(FileTrees.resolve("/", mount.getTarget())));
    for (String target : settings.config().map("Volumes").keySet()) {
      if (mounted.add(FileTrees.resolve("/", target))) {
        spec.addMounts(new BindSpec("", target, "").mount(driver));
      }
    }
  }
}
