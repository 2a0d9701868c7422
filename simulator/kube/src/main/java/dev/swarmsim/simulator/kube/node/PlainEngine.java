package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.scheduler.model.NodeDescription;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Platform;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.container.host.ContainerRuntime;
import dev.swarmsim.simulator.container.host.LocalNetworks;
import dev.swarmsim.simulator.container.local.EngineHost;
import dev.swarmsim.simulator.container.local.EnginePlugins;
import dev.swarmsim.simulator.container.local.EngineResources;
import dev.swarmsim.simulator.container.local.EventLog;
import dev.swarmsim.simulator.container.local.KnownTask;
import dev.swarmsim.simulator.container.local.LocalEngine;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.EngineInfo;
import dev.swarmsim.simulator.engine.LogLine;
import dev.swarmsim.simulator.engine.SwarmInit;
import dev.swarmsim.simulator.engine.SwarmJoin;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The Engine of a Kubernetes node. It belongs to no swarm, and cannot join one. */
public final class PlainEngine extends LocalEngine {
  private final PodHost host;
  private final SimProcess process;
  private final Infrastructure infrastructure;

  public PlainEngine(Infrastructure infrastructure, PodHost host, SimProcess process) {
    super(new Surroundings(infrastructure, host, process, new EventLog(infrastructure)));
    this.infrastructure = infrastructure;
    this.host = host;
    this.process = process;
  }

  @Override
  public long clockOffsetNanos() {
    return process.wallNanos() - infrastructure.nowNanos();
  }

  @Override
  public EngineInfo info() {
    NodePlan plan = host.machine().plan();
    NodeDescription description =
        NodeDescription.newBuilder()
            .setHostname(plan.name())
            .setPlatform(Platform.newBuilder().setArchitecture("x86_64").setOs("linux"))
            .setResources(EngineResources.of(plan))
            .setEngineVersion(EngineInfo.SERVER_VERSION)
            .putAllEngineLabels(plan.engineLabels())
            .addAllPlugins(EnginePlugins.of(plan.host()))
            .build();
    List<Container> all = containers();
    int running = (int) all.stream().filter(one -> one.state().alive()).count();
    return new EngineInfo(
        "inactive",
        "",
        "",
        false,
        Optional.empty(),
        Optional.empty(),
        0,
        0,
        List.of(),
        description,
        EngineInfo.SERVER_VERSION,
        running,
        all.size() - running);
  }

  @Override
  public CompletableFuture<ControlReply> control(ControlRequest request) {
    return CompletableFuture.failedFuture(EngineErrors.notInSwarm());
  }

  @Override
  public CompletableFuture<String> swarmInit(SwarmInit request) {
    return noSwarm();
  }

  @Override
  public CompletableFuture<NodeSpec.Role> swarmJoin(SwarmJoin request) {
    return noSwarm();
  }

  @Override
  public CompletableFuture<Void> swarmUnlock(String key) {
    return noSwarm();
  }

  @Override
  public CompletableFuture<Void> swarmLeave(boolean force) {
    return noSwarm();
  }

  private static <T> CompletableFuture<T> noSwarm() {
    return CompletableFuture.failedFuture(
        EngineException.notSimulated(
            501,
            "swarmsim does not simulate a swarm on the nodes of Kubernetes; start it without"
                + " --orchestrator"));
  }

  @Override
  public List<LogLine> taskLogs(Task task) {
    return List.of();
  }

  private record Surroundings(
      Infrastructure infrastructure, PodHost host, SimProcess process, EventLog events)
      implements EngineHost {
    @Override
    public String hostname() {
      return host.name();
    }

    @Override
    public boolean hasAddress(String address) {
      return host.address().equals(address);
    }

    @Override
    public long nowNanos() {
      return process.nowNanos();
    }

    @Override
    public ContainerRuntime containers() {
      return host.containers();
    }

    @Override
    public LocalNetworks networks() {
      return host.networks();
    }

    @Override
    public RandomStreams streams() {
      return infrastructure.streams();
    }

    @Override
    public void run(Runnable work) {
      process.run(() -> {
        host.wakeProbes();
        work.run();
      });
    }

    @Override
    public EventQueue.Scheduled after(long delayNanos, Runnable work) {
      return process.after(delayNanos, work);
    }

    @Override
    public CompletableFuture<Void> sleep(long nanos) {
      return infrastructure.sleep(nanos);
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
      return host.network().hosts().stream().map(PodHost::containers);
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
}
