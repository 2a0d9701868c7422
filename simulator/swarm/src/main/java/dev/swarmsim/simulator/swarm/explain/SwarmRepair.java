package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.simulator.explain.QuorumRepair;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.world.Troubles;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands that repair the quorum of a swarm.
 *
 * @param mayAutolock whether the swarm is imported, and the real one may have autolock unseen
 */
public record SwarmRepair(
    Facts facts, Infrastructure machines, Troubles troubles, boolean mayAutolock)
    implements QuorumRepair {
  private static final String FORCE = "docker swarm init --force-new-cluster";
  private static final String FORCE_UNLESS_LOCKED =
      "docker info | grep 'Swarm: locked' || "
          + FORCE
          + "  # a backup with autolock cannot be forced; unlock it if it has only one manager";

  @Override
  public boolean isLocked(String node) {
    return troubles.isLocked(node);
  }

  @Override
  public boolean isDetached(String node) {
    return troubles.isDetached(node);
  }

  @Override
  public boolean hasMoved(String node) {
    return troubles.hasMoved(node);
  }

  @Override
  public boolean startsLocked(String node) {
    return troubles.managersWithAutolock().contains(node);
  }

  @Override
  public List<String> beforeForce() {
    return mayAutolock
        ? List.of(
            DockerFlaws.AUTOLOCK_UNKNOWN + " It is on if this prints a line on the real manager:",
            DockerFlaws.AUTOLOCK_TEST)
        : List.of();
  }

  @Override
  public List<String> insteadOfForce(String survivor) {
    var lines = new ArrayList<String>();
    if (startsLocked(survivor)) {
      lines.add(DockerFlaws.AUTOLOCK);
      lines.addAll(DockerFlaws.WAYS_WITH_AUTOLOCK);
    }
    return lines;
  }

  @Override
  public List<String> force(String survivor) {
    return List.of(FORCE);
  }

  @Override
  public List<String> restore(String machine) {
    return List.of(
        "replace " + machine,
        "restore %s  # puts the backup into /var/lib/docker/swarm".formatted(machine),
        "sleep 5",
        troubles.backupMayBeLocked() ? FORCE_UNLESS_LOCKED : FORCE);
  }

  @Override
  public List<String> replace(List<String> voters, List<String> nodes, int added) {
    var lines = new ArrayList<String>();
    if (!voters.isEmpty()) {
      lines.add("docker node demote " + String.join(" ", voters));
      lines.add("sleep 5");
    }
    if (!nodes.isEmpty()) {
      lines.add("docker node rm --force " + String.join(" ", nodes));
    }
    List<String> workers =
        machines.names().stream()
            .filter(name -> facts.role(name) == Facts.Role.WORKER && !nodes.contains(name))
            .filter(name -> isListedAsUp(name) && machines.machine(name).powered())
            .limit(added)
            .toList();
    if (!workers.isEmpty()) {
      lines.add(
          "docker node promote %s  # %s"
              .formatted(String.join(" ", workers), DockerFlaws.FIRST_ADDRESS_COMMENT));
    }
    if (workers.size() < added) {
      lines.add("docker swarm join-token manager  # prints the command for a new machine");
    }
    return lines;
  }

  /** A new leader lists each node as unknown until it reports. */
  private boolean isListedAsUp(String name) {
    return facts.node(name) == Facts.NodeState.READY || facts.node(name) == Facts.NodeState.UNKNOWN;
  }
}
