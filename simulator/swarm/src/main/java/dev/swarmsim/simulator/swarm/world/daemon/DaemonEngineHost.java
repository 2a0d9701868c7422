package dev.swarmsim.simulator.swarm.world.daemon;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.check.ContainerAttachment;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.LocalNetworks;
import dev.swarmsim.simulator.container.local.EngineHost;
import dev.swarmsim.simulator.container.local.EventLog;
import dev.swarmsim.simulator.container.local.KnownTask;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.swarm.world.manager.ManagerContext;
import dev.swarmsim.simulator.swarm.world.node.Machine;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** Gives the local parts of an Engine access to their daemon process and to other machines. */
final class DaemonEngineHost implements EngineHost {
  private final ManagerContext daemon;
  private final EventLog events;

  DaemonEngineHost(ManagerContext daemon) {
    this.daemon = daemon;
    this.events = new EventLog(daemon.world());
  }

  @Override
  public String hostname() {
    return daemon.hostname();
  }

  @Override
  public boolean hasAddress(String address) {
    return daemon.machine().ip().has(address);
  }

  @Override
  public long nowNanos() {
    return daemon.nowNanos();
  }

  @Override
  public ContainerRuntime containers() {
    return daemon.machine().containers();
  }

  @Override
  public LocalNetworks networks() {
    return daemon.machine().networks();
  }

  @Override
  public EventLog events() {
    return events;
  }

  @Override
  public RandomStreams streams() {
    return daemon.world().streams();
  }

  @Override
  public void run(Runnable work) {
    daemon.process().run(work);
  }

  @Override
  public EventQueue.Scheduled after(long delayNanos, Runnable work) {
    return daemon.process().after(delayNanos, work);
  }

  @Override
  public CompletableFuture<Void> sleep(long nanos) {
    return daemon.world().sleep(nanos);
  }

  @Override
  public boolean inSwarm() {
    return daemon.machine().saved().isPresent();
  }

  @Override
  public boolean isManager() {
    return daemon.isManager();
  }

  @Override
  public boolean managerRuns() {
    return daemon.manager().isPresent();
  }

  @Override
  public Stream<ContainerRuntime> containersEverywhere() {
    return daemon.world().machines().all().stream().map(Machine::containers);
  }

  @Override
  public List<String> peersOn(String networkId) {
    return daemon.world().machines().all().stream()
        .filter(machine -> machine.up() && machine.networks().overlay(networkId).isPresent())
        .filter(machine -> daemon.world().gossip().sees(daemon.machine(), machine))
        .map(machine -> machine.ip().current())
        .toList();
  }

  @Override
  public List<KnownTask> knownTasks() {
    return daemon.world().gossip().known(daemon.machine()).stream()
        .map(known -> new KnownTask(known.task(), known.owner().ip().current()))
        .toList();
  }

  @Override
  public void attached(Container container) {
    daemon
        .world()
        .listener()
        .attached(
            new ContainerAttachment(
                daemon.world().nowNanos(),
                hostname(),
                container,
                () -> containers().competingWith(container),
                () ->
                    containersEverywhere()
                        .flatMap(each -> each.competingWith(container).stream())
                        .toList()));
  }
}
