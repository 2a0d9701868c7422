package dev.swarmsim.simulator.advice.swarm.audit;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.catalog.PublicImage;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** What a service's spec tells about its purpose. */
final class ServiceTraits {
  /** Such a file is often mounted without {@code :ro}, and still holds no data. */
  private static final Pattern CONFIG_FILE = Pattern.compile(".*\\.(ya?ml|toml|conf|cfg|ini)");

  private ServiceTraits() {}

  static String name(Service service) {
    return ObjectKind.SERVICE.name(service);
  }

  static ContainerSpec container(Service service) {
    return service.getSpec().getTask().getContainer();
  }

  static List<String> constraints(Service service) {
    return service.getSpec().getTask().getPlacement().getConstraintsList();
  }

  /** Returns the configuration of a well-known image; that of any other is empty. */
  static ImageConfig image(Service service) {
    return new PublicImage(ImageName.of(container(service).getImage())).config();
  }

  /** Returns the bind mounts, without sockets such as Docker's, which every node has. */
  static List<Mount> binds(Service service) {
    return container(service).getMountsList().stream()
        .filter(mount -> mount.getType() == Mount.Type.BIND && !mount.getSource().endsWith(".sock"))
        .toList();
  }

  /** Returns whether a service writes to a volume or a directory of its node. */
  static boolean writesMounts(Service service) {
    return binds(service).stream()
            .anyMatch(
                mount -> !mount.getReadOnly() && !CONFIG_FILE.matcher(mount.getSource()).matches())
        || container(service).getMountsList().stream()
            .anyMatch(mount -> mount.getType() == Mount.Type.VOLUME && !mount.getReadOnly());
  }

  /** Returns whether a service writes to its mounts, or reads a volume of its node. */
  static boolean needsData(Service service) {
    return writesMounts(service) || !SwarmState.localMounts(service).isEmpty();
  }

  /**
   * Returns whether visitors reach a service through the routing mesh or Traefik, and nothing
   * suggests that it keeps data. Only such a service is advised to run twice.
   */
  static boolean isStatelessServer(Service service) {
    return (Networks.needsIngress(service.getSpec()) || isBehindTraefik(service))
        && !writesMounts(service)
        && image(service).volumes().isEmpty();
  }

  /**
   * An import hides the values of labels, so the key of a route counts unless Traefik is visibly
   * off.
   */
  static boolean isBehindTraefik(Service service) {
    Map<String, String> labels = service.getSpec().getAnnotations().getLabelsMap();
    return !"false".equalsIgnoreCase(labels.get("traefik.enable"))
        && labels.keySet().stream()
            .anyMatch(key ->
                key.matches(
                    "traefik\\.(port|frontend\\..+|(http|tcp|udp)\\.(routers|services)\\..+)"));
  }
}
