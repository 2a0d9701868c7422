package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.simulator.explain.QuorumRepair;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.scenario.expression.Facts;
import java.util.ArrayList;
import java.util.List;

/** The commands that repair the quorum of a swarm. */
public record SwarmRepair(Facts facts, Infrastructure machines) implements QuorumRepair {
  private static final String FORCE = "docker swarm init --force-new-cluster";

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
        FORCE);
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
      lines.add("docker node promote " + String.join(" ", workers));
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
