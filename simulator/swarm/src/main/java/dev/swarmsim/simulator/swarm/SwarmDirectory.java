package dev.swarmsim.simulator.swarm;

import dev.swarmsim.simulator.run.cluster.StateDirectory;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import dev.swarmsim.simulator.swarm.world.SwarmCopies;
import dev.swarmsim.simulator.swarm.world.Troubles;
import dev.swarmsim.simulator.swarm.world.manager.MemberOpener;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The directory {@code /var/lib/docker/swarm} of a machine. */
record SwarmDirectory(SimWorld world, Machine machine) implements StateDirectory {
  private static final List<String> OF_WORKER =
      List.of(
          "certificates/swarm-node.crt",
          "certificates/swarm-node.key",
          "certificates/swarm-root-ca.crt",
          "docker-state.json",
          "state.json",
          "worker/tasks.db");

  @Override
  public String path() {
    return SwarmCopies.DIRECTORY;
  }

  @Override
  public List<String> files() {
    return machine
        .saved()
        .map(node -> node.manager() ? filesOfBackup() : OF_WORKER)
        .orElse(List.of());
  }

  @Override
  public List<String> filesOfBackup() {
    return Stream.concat(OF_WORKER.stream(), Stream.of(SwarmCopies.LOG)).toList();
  }

  @Override
  public boolean isOutdated() {
    return new Troubles(world).isRestored(machine.hostname());
  }

  @Override
  public void keptInFiles(String backup) {
    SwarmCopies.keptInFiles(world, backup);
  }

  @Override
  public void remove() {
    machine.containers().forgetTasks();
    machine.saved(Optional.empty());
    MemberOpener.delete(machine);
    world.infrastructure().log("the swarm state of " + machine.hostname() + " is deleted");
    world.infrastructure().changed();
  }
}
