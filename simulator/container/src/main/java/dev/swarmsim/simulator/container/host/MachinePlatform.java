package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.time.ChangeCounter;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.ContainerHost;
import dev.swarmsim.simulator.container.ImageStore;
import dev.swarmsim.simulator.container.MachineNetwork;
import dev.swarmsim.simulator.container.RegistryAccess;
import dev.swarmsim.simulator.container.RegistryDirectory;
import dev.swarmsim.simulator.container.SharedMemory;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.VolumeInfo;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.CpuPlatform;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * The environment of one machine's containers: resources, images, time and random streams. Faults
 * can slow it down or make all registries unreachable.
 */
public final class MachinePlatform implements ContainerPlatform {
  private final EventQueue queue;
  private final ChangeCounter changes;
  private final TaskBehaviours workload;
  private final RandomStreams streams;
  private final ImageStore images = new ImageStore();
  private final HostFiles files;
  private BiConsumer<Container, String> listener = (_, _) -> {};
  private Optional<MachineNetwork> network = Optional.empty();
  private RegistryDirectory registries = new RegistryDirectory();
  private Consumer<Network> networkCheck = _ -> {};
  private final Volumes volumes;
  private final RemoteServers servers;
  private Optional<SharedMemory> sharedMemory = Optional.empty();
  private NodePlan plan;
  private double slowness = 1;
  private long slowed;
  private boolean registryDown;
  private long pullsFailed;

  public MachinePlatform(
      EventQueue queue, TaskBehaviours workload, RandomStreams streams, NodePlan plan) {
    this.queue = queue;
    this.changes = queue.changes().ofMachine();
    this.files = new HostFiles(() -> changes.report(WorldPart.CONTAINERS));
    this.workload = workload;
    this.streams = streams;
    this.plan = plan;
    this.volumes = new Volumes(randomStream("volumes"), files);
    this.servers = new RemoteServers(volumes);
  }

  /** Returns the connections to NFS servers and log collectors. */
  public RemoteServers servers() {
    return servers;
  }

  /** Lets the containers compete for the machine's memory. Otherwise each can use all of it. */
  public void shareMemory() {
    sharedMemory = Optional.of(new SharedMemory(queue, () -> plan.memoryBytes()));
  }

  /** Returns the platforms that an image is built for; empty for all. */
  public List<CpuPlatform> platformsOf(String image) {
    return workload.platforms(image);
  }

  Volumes volumes() {
    return volumes;
  }

  ImageStore images() {
    return images;
  }

  public HostFiles files() {
    return files;
  }

  long nowNanos() {
    return queue.nowNanos();
  }

  /** Replaces the listener for the start, health and OOM events of all containers. */
  public void listen(BiConsumer<Container, String> daemon) {
    listener = daemon;
  }

  /** Returns the machine's settings from the scenario. */
  public NodePlan plan() {
    return plan;
  }

  /** Connects the machine to the network of its world. */
  public void connectTo(MachineNetwork connected) {
    network = Optional.of(connected);
  }

  public MachineNetwork network() {
    return network.orElseThrow();
  }

  /** Changes the machine's resources. */
  public void resize(NodePlan changed) {
    plan = changed;
    sharedMemory.ifPresent(SharedMemory::plan);
  }

  /** Multiplies the duration of future operations by a factor; 1 is normal speed. */
  public void slow(double factor) {
    slowness = factor;
  }

  /** Returns the number of operations that were slowed down. */
  public long slowed() {
    return slowed;
  }

  /** Makes all registries unreachable, or reachable again. */
  public void registryDown(boolean down) {
    registryDown = down;
  }

  /** Returns whether the registries are unreachable. */
  public boolean registryIsDown() {
    return registryDown;
  }

  /** Like {@link #registryIsDown}, for a request: its failure counts as an effect of the fault. */
  public boolean failsRegistryRequest() {
    pullsFailed += registryDown ? 1 : 0;
    return registryDown;
  }

  /** Returns the number of pulls that failed because the registries were unreachable. */
  public long pullsFailed() {
    return pullsFailed;
  }

  /** Returns the daemon's access to registries. */
  public RegistryAccess registryAccess() {
    return new RegistryAccess(containerHost(_ -> {}, _ -> {}, _ -> Map.of()));
  }

  /** Sets the check that rejects a swarm network which this machine cannot create. */
  public void checkNetworksWith(Consumer<Network> check) {
    networkCheck = check;
  }

  /** Replaces the machine's own directory of registries with that of its world. */
  public void share(RegistryDirectory directory) {
    registries = directory;
  }

  /** Returns the behaviour that the scenario defines for containers of an image. */
  public Behaviour behaviour(String image) {
    Task.Builder task = Task.newBuilder();
    task.getSpecBuilder().getContainerBuilder().setImage(image);
    return behaviour(task.build());
  }

  @Override
  public Behaviour behaviour(Task task) {
    return workload.of(task);
  }

  @Override
  public String command(Task task) {
    return workload.command(task);
  }

  @Override
  public EventQueue.Scheduled after(long nanos, Runnable action) {
    return queue.after(nanos, action);
  }

  @Override
  public RandomGenerator randomStream(String purpose) {
    return stream(purpose, "");
  }

  private RandomGenerator stream(String purpose, String names) {
    return streams.stream("container", plan.name(), purpose, names);
  }

  @Override
  public ContainerHost containerHost(
      Consumer<ContainerEvent> events,
      Consumer<Task> runs,
      Function<Task, Map<String, String>> payloads) {
    return new BoundHost(events, runs, payloads);
  }

  /** The machine's environment, bound to the callbacks of one group of containers. */
  private final class BoundHost implements ContainerHost {
    private final Consumer<ContainerEvent> events;
    private final Consumer<Task> runs;
    private final Function<Task, Map<String, String>> payloads;

    private BoundHost(
        Consumer<ContainerEvent> events,
        Consumer<Task> runs,
        Function<Task, Map<String, String>> payloads) {
      this.events = events;
      this.runs = runs;
      this.payloads = payloads;
    }

    @Override
    public void checkNetworksAndVolumes(Task task) {
      task.getNetworksList().forEach(attachment -> networkCheck.accept(attachment.getNetwork()));
      volumes.check(task);
    }

    @Override
    public Optional<SharedMemory> sharedMemory() {
      return sharedMemory;
    }

    @Override
    public List<CpuPlatform> platformsOf(String image) {
      return workload.platforms(image);
    }

    @Override
    public void connectServers(Container container) {
      servers.connect(container);
    }

    @Override
    public Optional<VolumeInfo> volume(String name) {
      return volumes.of(name);
    }

    @Override
    public ChangeCounter changes() {
      return changes;
    }

    @Override
    public long nowNanos() {
      return queue.nowNanos();
    }

    @Override
    public EventQueue.Scheduled after(long nanos, Runnable action) {
      return queue.after(nanos, action);
    }

    @Override
    public long slowed(long nanos) {
      slowed += slowness > 1 ? 1 : 0;
      return (long) (nanos * slowness);
    }

    @Override
    public void notifyAgent(ContainerEvent event) {
      events.accept(event);
    }

    @Override
    public void running(Task task) {
      runs.accept(task);
    }

    @Override
    public void publish(Container container, String action) {
      listener.accept(container, action);
    }

    @Override
    public RandomGenerator randomStream(String purpose, String... names) {
      return stream(purpose, String.join(" ", names));
    }

    @Override
    public boolean registryUnreachable() {
      return failsRegistryRequest();
    }

    @Override
    public Map<String, String> payloads(Task task) {
      return payloads.apply(task);
    }

    @Override
    public ImageStore images() {
      return images;
    }

    @Override
    public MachineNetwork network() {
      return MachinePlatform.this.network();
    }

    @Override
    public RegistryDirectory registries() {
      return registries;
    }

    @Override
    public HostFiles files() {
      return files;
    }

    @Override
    public NodePlan plan() {
      return plan;
    }
  }

  /** Returns the counter to which this machine's containers and routes report. */
  public ChangeCounter changes() {
    return changes;
  }
}
