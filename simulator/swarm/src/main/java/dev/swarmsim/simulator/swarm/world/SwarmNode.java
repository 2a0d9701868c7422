package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.ContainerShutdown;
import dev.swarmsim.simulator.container.host.RemoteServers;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.swarm.world.daemon.Daemon;
import dev.swarmsim.simulator.swarm.world.manager.Manager;
import dev.swarmsim.simulator.swarm.world.manager.MemberOpener;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Docker on one machine: starts and stops its daemon and containers. */
final class SwarmNode implements NodeSoftware {
  private final SimWorld world;
  private final Machine machine;
  private final ContainerRuntime containers;

  SwarmNode(SimWorld world, Machine machine) {
    this.world = world;
    this.machine = machine;
    this.containers = machine.containers();
  }

  @Override
  public List<String> programs() {
    return List.of(Machine.DAEMON);
  }

  @Override
  public void start(SimProcess process, Start how) {
    if (how != Start.CLEAN) {
      machine.commit().loseBuffer();
    }
    int lostContainers =
        switch (how) {
          case CLEAN -> 0;
          case AFTER_POWER_LOSS -> ContainerRuntime.POWER_LOST;
          case AFTER_KILL -> {
            // A restarting daemon kills its old containers (recorded: exit code 137).
            containers.killAll();
            yield ContainerRuntime.KILLED;
          }
        };
    world.daemons().start(world, machine, process, lostContainers);
  }

  @Override
  public void killed(SimProcess process) {
    world.daemons().kill(machine);
    world.log().forget(machine.hostname());
  }

  @Override
  public boolean hasFailed() {
    return world.hasFailed(machine.hostname());
  }

  @Override
  public void restartFailed() {
    daemon().ifPresent(daemon -> daemon.membership().retry());
  }

  /** A node that is about to become a manager has no log yet. */
  @Override
  public Optional<String> logDirectory() {
    return machine
        .saved()
        .filter(saved -> saved.raftId() > 0)
        .map(saved -> MemberOpener.logDirectory(new MemberId(saved.raftId())));
  }

  @Override
  public boolean expireElectionTimer() {
    Optional<Manager> waiting =
        daemon()
            .flatMap(Daemon::manager)
            .filter(manager -> machine.up() && manager.raft().role() != Effect.Role.LEADER);
    waiting.ifPresent(Manager::expireTimer);
    return waiting.isPresent();
  }

  @Override
  public int powerOff() {
    return containers.powerOff();
  }

  /** Stops the containers, however long that takes. No systemd kills a slow daemon. */
  @Override
  public CompletableFuture<Void> stopContainers() {
    return ContainerShutdown.stopAll(containers);
  }

  @Override
  public void stopped() {
    machine.commit().flush();
    containers.forgetTasks();
  }

  @Override
  public void wipe() {
    containers.wipe();
    machine.networks().wipe();
    machine.saved(Optional.empty());
  }

  @Override
  public void resized() {
    containers.platform().resize(machine.plan());
    daemon().ifPresent(Daemon::resized);
  }

  @Override
  public void slow(double factor) {
    containers.platform().slow(factor);
  }

  @Override
  public long slowed() {
    return containers.platform().slowed();
  }

  @Override
  public void repair() {
    containers.platform().registryDown(false);
    for (RemoteServers.Kind kind : RemoteServers.Kind.values()) {
      containers.platform().servers().setDown(kind, false);
    }
  }

  private Optional<Daemon> daemon() {
    return world.daemons().on(machine);
  }
}
