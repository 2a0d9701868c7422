package dev.swarmsim.simulator.container.local;

import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.LocalNetworks;
import dev.swarmsim.simulator.container.host.MachinePlatform;
import dev.swarmsim.simulator.container.host.ScenarioBehaviours;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The machine of a {@link TestEngine}: m1 of a standard cluster, with a clock of its own. */
final class TestEngineHost implements EngineHost, VirtualClock {
  private final ScenarioSpec scenario =
      ScenarioSpec.on(ClusterLayout.of(NodeGroup.of(1), NodeGroup.of(0), NodeGroup.of(0)), "test")
          .build();
  private final NodePlan plan = scenario.cluster().nodes().getFirst();
  private final EventQueue queue = new EventQueue();
  private final EventLog events = new EventLog(this);
  private final RandomStreams streams;
  private final ContainerRuntime containers;
  private final LocalNetworks networks;

  TestEngineHost(long seed) {
    streams = new RandomStreams(seed);
    containers =
        new ContainerRuntime(
            new MachinePlatform(
                queue, new ScenarioBehaviours(scenario.containers()), streams, plan));
    networks = new LocalNetworks(streams.stream("networks", plan.name()));
  }

  EventQueue queue() {
    return queue;
  }

  @Override
  public String hostname() {
    return plan.name();
  }

  @Override
  public boolean hasAddress(String address) {
    return plan.ip().equals(address);
  }

  @Override
  public long nowNanos() {
    return queue.nowNanos();
  }

  @Override
  public ContainerRuntime containers() {
    return containers;
  }

  @Override
  public LocalNetworks networks() {
    return networks;
  }

  @Override
  public EventLog events() {
    return events;
  }

  @Override
  public RandomStreams streams() {
    return streams;
  }

  @Override
  public void run(Runnable work) {
    work.run();
  }

  @Override
  public EventQueue.Scheduled after(long delayNanos, Runnable work) {
    return queue.after(delayNanos, work);
  }

  @Override
  public CompletableFuture<Void> sleep(long nanos) {
    var done = new CompletableFuture<Void>();
    queue.after(nanos, () -> done.complete(null));
    return done;
  }

  @Override
  public boolean inSwarm() {
    return false;
  }

  @Override
  public boolean isManager() {
    return false;
  }

  @Override
  public boolean managerRuns() {
    return false;
  }

  @Override
  public Stream<ContainerRuntime> containersEverywhere() {
    return Stream.of(containers);
  }

  @Override
  public List<String> peersOn(String networkId) {
    return List.of();
  }

  @Override
  public List<KnownTask> knownTasks() {
    return List.of();
  }

  @Override
  public void attached(Container container) {
    // Only a swarm has a check of addresses.
  }
}
