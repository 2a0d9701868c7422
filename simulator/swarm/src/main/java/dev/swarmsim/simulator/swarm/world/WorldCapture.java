package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.scheduler.model.ManagerStatus;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.swarm.world.daemon.Daemon;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Captures the swarm of a world as a swarm file, without changing the world. */
public final class WorldCapture {
  private WorldCapture() {}

  /**
   * Captures the store of the leader, or else of a running manager. Nothing more is hidden.
   *
   * @throws IllegalStateException if no manager runs
   */
  public static SwarmFile of(SimWorld world) {
    Manager manager =
        Stream.concat(world.leader().stream(), world.liveManagers().stream())
            .flatMap(name -> world.daemon(name).flatMap(Daemon::manager).stream())
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("no manager is running"));
    StoreSnapshot.Builder objects = manager.store().save().toBuilder();
    for (var member : manager.members()) {
      for (Node.Builder node : objects.getNodesBuilderList()) {
        if (node.getId().equals(member.nodeId())) {
          node.getManagerStatusBuilder()
              .setLeader(member.leader())
              .setAddress(world.machines().asAdvertised(member.address()))
              .setReachability(
                  world.machines().at(member.address()).up()
                      ? ManagerStatus.Reachability.REACHABLE
                      : ManagerStatus.Reachability.UNREACHABLE);
        }
      }
    }
    return SwarmFile.of(SwarmCapture.of(objects, world.nowNanos(), List.of()));
  }

  /** Returns the node ids of the Raft members that a manager knows; none if it does not run. */
  public static Set<String> members(SimWorld world, String name) {
    return world.daemon(name).flatMap(Daemon::manager).stream()
        .flatMap(manager -> manager.members().stream())
        .map(member -> member.nodeId())
        .collect(Collectors.toSet());
  }
}
