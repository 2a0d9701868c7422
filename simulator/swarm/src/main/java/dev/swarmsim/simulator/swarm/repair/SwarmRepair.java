package dev.swarmsim.simulator.swarm.repair;

import dev.swarmsim.simulator.run.explain.QuorumRepair;
import dev.swarmsim.simulator.run.quorum.RaftGroupTable;
import dev.swarmsim.simulator.run.repair.RepairGuide;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import java.util.ArrayList;
import java.util.List;

/**
 * The commands that repair the quorum of a swarm.
 *
 * @param mayAutolock whether the swarm is imported, and the real one may have autolock unseen
 */
public record SwarmRepair(SimWorld world, Facts facts, boolean mayAutolock)
    implements QuorumRepair {
  public static final String FORCE = "docker swarm init --force-new-cluster";

  @Override
  public RepairGuide guide(RaftGroupTable groups) {
    return new SwarmGuide(world, groups, mayAutolock);
  }

  @Override
  public List<String> force(String survivor) {
    return List.of(FORCE);
  }

  @Override
  public List<String> restore(String machine) {
    return List.of("replace " + machine, "restore " + machine, "sleep 5", FORCE);
  }

  @Override
  public List<String> replace(List<String> voters, List<String> nodes, int added) {
    var lines = new ArrayList<>(SwarmRebuild.removal(voters, nodes));
    List<String> workers =
        world.names().stream()
            .filter(name -> facts.role(name) == Facts.Role.WORKER && !nodes.contains(name))
            .filter(name -> facts.up(name) && facts.node(name) != Facts.NodeState.DOWN)
            .limit(added)
            .toList();
    if (!workers.isEmpty()) {
      lines.add(SwarmRebuild.promotion(workers));
    }
    if (workers.size() < added) {
      lines.add("docker swarm join-token manager  # prints the command for a new machine");
    }
    return lines;
  }
}
