package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.allocator.Subnet;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.container.ImageStore;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The containers, images and volumes of one machine. Containers keep running when the daemon is
 * killed, and stop when the machine loses power.
 */
public final class ContainerRuntime {
  /** Exit code reported for a container after a power loss. */
  public static final int POWER_LOST = 255;

  /** Exit code of a container that was killed. */
  public static final int KILLED = ContainerLifecycle.KILLED;

  private final MachinePlatform platform;
  private final Volumes volumes;
  private final TaskContainers tasks;
  private final StandaloneContainers standalone;

  public ContainerRuntime(MachinePlatform platform) {
    this.platform = platform;
    this.volumes = platform.volumes();
    this.tasks = new TaskContainers(platform, volumes, this::hostPorts);
    this.standalone = new StandaloneContainers(platform);
  }

  /** Returns the environment in which the containers run. */
  public MachinePlatform platform() {
    return platform;
  }

  /** Returns the containers of swarm tasks. */
  public TaskContainers tasks() {
    return tasks;
  }

  /** Returns the standalone containers. */
  public StandaloneContainers standalone() {
    return standalone;
  }

  /** Returns the standalone containers that run. */
  public Stream<Container> runningStandalone() {
    return standalone.all().stream()
        .filter(one -> one.lifecycle().runs())
        .map(StandaloneContainer::container);
  }

  /** Returns the TCP ports that some containers publish, each with a name for its container. */
  public static Map<Integer, String> tcpPorts(
      Stream<Container> containers, Function<Container, String> name) {
    var ports = new TreeMap<Integer, String>();
    for (Container container : containers.toList()) {
      for (PortConfig port : container.task().getEndpoint().getPortsList()) {
        if (port.getProtocol() == PortConfig.Protocol.TCP && port.getPublishedPort() > 0) {
          ports.put(port.getPublishedPort(), name.apply(container));
        }
      }
    }
    return ports;
  }

  public Volumes volumes() {
    return volumes;
  }

  public ImageStore images() {
    return platform.images();
  }

  /** Returns all containers, newest first. */
  public List<Container> all() {
    var all = new ArrayList<>(tasks.all());
    standalone.all().reversed().forEach(container -> all.add(container.container()));
    all.sort(Comparator.comparingLong(Container::createdAtNanos).reversed());
    return List.copyOf(all);
  }

  /** Returns all containers, for callers that need no order. */
  public Stream<Container> unsorted() {
    return Stream.concat(
        tasks.unsorted(), standalone.all().stream().map(StandaloneContainer::container));
  }

  /** Returns the starting and running containers, which hold addresses and host ports. */
  public List<Container> active() {
    return activeOf(
        tasks.lifecycles(), standalone.all().stream().map(StandaloneContainer::lifecycle));
  }

  /**
   * Returns those of {@link #active} that may share a host port or an address with the container.
   */
  public List<Container> competingWith(Container container) {
    return activeOf(
        tasks.active().competingWith(container).stream(),
        standalone.active().competingWith(container).stream());
  }

  /** Returns an allocator of the host ports that are free. */
  public HostPorts hostPorts() {
    return new HostPorts(
        port -> Stream.concat(tasks.active().bindings(port), standalone.active().bindings(port)));
  }

  /** Returns views of the addresses in use on a network, without prefix length; none is empty. */
  public Stream<Set<String>> addressesOn(String networkId) {
    return Stream.of(tasks.active(), standalone.active())
        .map(index -> index.addressesOn(networkId))
        .filter(addresses -> !addresses.isEmpty());
  }

  /** Returns the lowest free address of the default bridge; empty if its subnet is exhausted. */
  public Optional<String> freeBridgeAddress(String bridgeId) {
    int offset = AddressAllocator.FIRST_OFFSET;
    int tried;
    do {
      tried = tasks.active().freeBridgeOffset(bridgeId, offset);
      offset = standalone.active().freeBridgeOffset(bridgeId, tried);
    } while (offset != tried);
    Subnet subnet = LocalNetworks.BRIDGE_SUBNET;
    return offset < subnet.size() - 1 ? Optional.of(subnet.address(offset)) : Optional.empty();
  }

  private static List<Container> activeOf(
      Stream<ContainerLifecycle> ofTasks, Stream<ContainerLifecycle> ofStandalone) {
    return Stream.concat(ofTasks, ofStandalone)
        .filter(ContainerLifecycle::isActive)
        .map(lifecycle -> lifecycle.container().orElseThrow())
        .toList();
  }

  /** Returns the lifecycle of a container, unless it was removed. */
  public Optional<ContainerLifecycle> lifecycleOf(Container container) {
    return container.isOwn()
        ? standalone.of(container.id()).map(StandaloneContainer::lifecycle)
        : tasks.lifecycleOf(container.task().getId());
  }

  /** Returns the container with this full id. */
  public Optional<HostContainer> withId(String id) {
    return standalone.of(id).<HostContainer>map(known -> known).or(() -> tasks.withId(id));
  }

  /**
   * Finds a container by id, name or id prefix.
   *
   * @throws dev.swarmsim.simulator.engine.EngineException if none or several match
   */
  public HostContainer find(String reference) {
    return withId(reference).orElseGet(() -> findByNameOrPrefix(reference));
  }

  private HostContainer findByNameOrPrefix(String reference) {
    List<Container> candidates =
        Stream.concat(
                tasks.unsorted(),
                standalone.candidates(reference).map(StandaloneContainer::container))
            .toList();
    return withId(Lookup.CONTAINERS.find(candidates, reference).id())
        .orElseThrow(() -> EngineErrors.noSuchContainer(reference));
  }

  /** Returns the container with exactly this name. */
  public Optional<Container> named(String name) {
    return standalone
        .named(name)
        .map(StandaloneContainer::container)
        .or(() -> tasks.unsorted().filter(one -> one.name().equals(name)).findFirst());
  }

  /** Returns how many containers were created from each image, by image id. */
  public Map<String, Integer> countByImageId() {
    var counts = new TreeMap<>(standalone.countByImageId());
    tasks
        .lifecycles()
        .filter(lifecycle -> lifecycle.container().isPresent())
        .forEach(lifecycle -> counts.merge(lifecycle.program().image().id(), 1, Integer::sum));
    return counts;
  }

  /** Hangs or resumes the containers with NFS volumes, after a server has gone or come back. */
  public void serversChanged() {
    if (volumes.hasExports()) {
      platform
          .servers()
          .update(
              Stream.concat(
                      tasks.lifecycles(),
                      standalone.all().stream().map(StandaloneContainer::lifecycle))
                  .filter(ContainerLifecycle::runs)
                  .toList());
    }
  }

  /** Detaches the daemon's listeners. */
  public void daemonGone() {
    platform.listen((_, _) -> {});
    tasks.daemonGone();
    standalone.daemonGone();
  }

  /** Kills all running containers without publishing events. */
  public void killAll() {
    var _ = tasks.end(KILLED) + standalone.end(KILLED);
  }

  /**
   * Stops all containers and pulls on power loss, without publishing events.
   *
   * @return the number of containers that were running
   */
  public int powerOff() {
    int ran = standalone.end(POWER_LOST) + tasks.end(POWER_LOST);
    images().interrupted(platform.nowNanos());
    return ran;
  }

  /** Removes all task containers when the node leaves its swarm. */
  public void forgetTasks() {
    tasks.forget();
    images().interrupted(platform.nowNanos());
  }

  /** Removes all containers, images and volumes when the machine is replaced. */
  public void wipe() {
    var _ = powerOff();
    tasks.forget();
    images().clear();
    standalone.wipe();
    volumes.wipe();
    platform.files().removeAll("/");
  }

  /** Returns the TCP ports that its containers publish on the machine. */
  public List<ListeningPort> proxyPorts() {
    return active().stream()
        .flatMap(container -> container.hostPorts().stream())
        .filter(port -> port.getProtocol() == PortConfig.Protocol.TCP)
        .map(port ->
            new ListeningPort(
                Container.addressesOf(port).getFirst(), port.getPublishedPort(), "docker-proxy"))
        .toList();
  }
}
