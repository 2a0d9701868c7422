package dev.swarmsim.simulator.engine.imported;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Version of an imported Engine, and the service settings that it does not know. dockerd ignores
 * unknown JSON fields, so a stack file with them deploys, and changes nothing the second time.
 *
 * @param major the first number of the Engine's version, such as 20 or 26
 */
public record OlderEngine(int major) {
  private static final Pattern VERSION = Pattern.compile("v?(\\d{1,4})\\.");

  /** Returns the Engine of a version such as "26.1.5"; one that is unknown counts as the newest. */
  public static OlderEngine of(String version) {
    Matcher number = VERSION.matcher(version);
    return new OlderEngine(
        number.lookingAt() ? Integer.parseInt(number.group(1)) : Integer.MAX_VALUE);
  }

  /** Returns the Engine of the leader, else of any manager. */
  static OlderEngine of(StoreSnapshot objects) {
    return of(
        objects.getNodesList().stream()
            .filter(Node::hasManagerStatus)
            .min(Comparator.comparing(node -> !node.getManagerStatus().getLeader()))
            .map(node -> node.getDescription().getEngineVersion())
            .orElse(""));
  }

  /** The versions are from the Engine API's version history. */
  void dropUnknown(ContainerSpec.Builder spec, ContainerSpec imported) {
    // A simulated swarm reports 20.10 and keeps them all, which its services show.
    if (major < 25 && spec.hasHealthCheck() && imported.getHealthCheck().getStartInterval() == 0) {
      spec.getHealthCheckBuilder().clearStartInterval();
    }
    if (major < 27 && imported.getOomScoreAdj() == 0) {
      spec.clearOomScoreAdj();
    }
    boolean hasSubpath =
        imported.getMountsList().stream()
            .anyMatch(mount -> !mount.getVolume().getSubpath().isEmpty());
    if (major < 26 && !hasSubpath) {
      spec.getMountsBuilderList().stream()
          .filter(Mount.Builder::hasVolume)
          .forEach(mount -> mount.getVolumeBuilder().clearSubpath());
    }
  }
}
