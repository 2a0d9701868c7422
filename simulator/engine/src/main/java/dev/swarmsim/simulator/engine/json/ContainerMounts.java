package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.VolumeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** JSON of a container's mounts. */
final class ContainerMounts {
  private static final String DAEMON_ROOT = "/var/lib/docker";

  private ContainerMounts() {}

  static List<Object> of(Container container) {
    List<Object> mounts = new ArrayList<>();
    for (Mount mount : container.task().getSpec().getContainer().getMountsList()) {
      String source = mount.getSource();
      String target = FileTrees.resolve("/", mount.getTarget());
      var json = new JsonObject().put("Type", mount.getType().name().toLowerCase(Locale.ROOT));
      String driver = "";
      if (mount.getType() == Mount.Type.VOLUME) {
        driver = VolumeInfo.driverFor(mount.getVolume().getDriver().getName());
        json.put("Name", source).put("Source", DAEMON_ROOT + "/volumes/" + source + "/_data");
      } else {
        json.put("Source", source.startsWith("/") ? FileTrees.resolve("/", source) : source);
      }
      mounts.add(
          json.put("Destination", mount.getTarget().startsWith("/") ? target : mount.getTarget())
              .putIfAny("Driver", driver)
              .put("Mode", mode(ContainerSettings.of(container).host(), target, driver))
              .put("RW", !mount.getReadOnly())
              .put("Propagation", propagation(mount))
              .build());
    }
    return mounts;
  }

  /** A local volume that was asked for gets the SELinux label {@code z} by default. */
  private static String mode(JsonView host, String target, String driver) {
    return Stream.concat(
            host.texts("Binds").stream().map(BindSpec::of),
            host.objects("Mounts").stream()
                .map(mount -> new BindSpec("", mount.text("Target"), "")))
        .filter(given -> FileTrees.resolve("/", given.target()).equals(target))
        .map(given -> given.mode().isEmpty() && driver.equals("local") ? "z" : given.mode())
        .findFirst()
        .orElse("");
  }

  private static String propagation(Mount mount) {
    if (mount.getType() != Mount.Type.BIND || !mount.getBind().getPropagation().isEmpty()) {
      return mount.getBind().getPropagation();
    }
    String source = mount.getSource();
    return source.startsWith(DAEMON_ROOT) || DAEMON_ROOT.startsWith(source) ? "rslave" : "rprivate";
  }
}
