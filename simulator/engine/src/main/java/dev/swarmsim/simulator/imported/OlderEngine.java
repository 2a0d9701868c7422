package dev.swarmsim.simulator.imported;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.Mount;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Drops the service settings that the imported swarm's Engine does not know. dockerd ignores
 * unknown JSON fields, so a stack file with them deploys, and changes nothing the second time.
 *
 * @param major the first number of the Engine's version, such as 20 or 26
 */
record OlderEngine(int major) {
  private static final Pattern VERSION = Pattern.compile("v?(\\d{1,4})\\.");

  /** Returns the Engine of the leader, else of any manager; an unknown version keeps everything. */
  static OlderEngine of(StoreSnapshot objects) {
    return new OlderEngine(
        objects.getNodesList().stream()
            .filter(Node::hasManagerStatus)
            .min(Comparator.comparing(node -> !node.getManagerStatus().getLeader()))
            .map(node -> VERSION.matcher(node.getDescription().getEngineVersion()))
            .filter(Matcher::lookingAt)
            .map(version -> Integer.parseInt(version.group(1)))
            .orElse(Integer.MAX_VALUE));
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
