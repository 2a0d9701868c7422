package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.object.PodHostPort;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.simulator.container.MachineNetwork;
import dev.swarmsim.simulator.container.RegistryDirectory;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.host.StandaloneContainer;
import dev.swarmsim.simulator.machine.Infrastructure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The flat network of all pods. A connection is computed and not sent: it works if both machines
 * have power and no partition lies between them.
 */
public final class PodNetwork {
  private static final long LOCAL_NANOS = 100_000;

  private final Infrastructure infrastructure;
  private final RandomGenerator random;
  private final RegistryDirectory registries = new RegistryDirectory();
  private final List<PodHost> hosts = new ArrayList<>();

  /** By name and by address; never iterated. */
  private final Map<String, PodHost> machines = new HashMap<>();

  /** The pods with an address of their own; never iterated. */
  private final Map<String, PodHost.Sandbox> pods = new HashMap<>();

  private final List<Consumer<PodHost.Sandbox>> listeners = new ArrayList<>();

  public PodNetwork(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
    this.random = infrastructure.streams().stream("pod-traffic");
  }

  void add(PodHost host) {
    hosts.add(host);
    machines.put(host.name(), host);
    machines.put(host.machine().plan().ip(), host);
    host.containers().platform().share(registries);
    host.containers()
        .platform()
        .connectTo(
            new MachineNetwork() {
              @Override
              public Route connect(String name, int port) {
                PodHost target =
                    name.equals("localhost") || name.startsWith("127.") ? host : machines.get(name);
                return route(host, "", target == null ? name : target.machine().plan().ip(), port);
              }

              @Override
              public ContainerNetwork inside(Container container, String hostsFile) {
                return new PodTraffic(host, container, hostsFile);
              }
            });
  }

  /** Returns the stream from which connections choose their endpoint. */
  public RandomGenerator random() {
    return random;
  }

  List<PodHost> hosts() {
    return hosts;
  }

  Optional<PodHost> machine(String nameOrAddress) {
    return Optional.ofNullable(machines.get(nameOrAddress));
  }

  /** Adds a listener for each pod that is about to be connected. It must not change anything. */
  public void onConnect(Consumer<PodHost.Sandbox> listener) {
    listeners.add(listener);
  }

  /** Returns the connected pod that has an address of its own. */
  public Optional<PodHost.Sandbox> pod(String address) {
    return Optional.ofNullable(pods.get(address));
  }

  void connected(PodHost.Sandbox sandbox) {
    listeners.forEach(listener -> listener.accept(sandbox));
    if (!sandbox.pod().flag("spec.hostNetwork")) {
      pods.put(sandbox.address(), sandbox);
    }
  }

  boolean isTakenOn(PodHost host, String address) {
    return pods.containsKey(address) && pods.get(address).host().equals(host);
  }

  void disconnected(PodHost.Sandbox sandbox) {
    pods.remove(sandbox.address(), sandbox);
  }

  /** Returns the machine that responds at an address of a pod or a node, if it can be reached. */
  Optional<PodHost> reachable(PodHost from, String address) {
    return machine(address)
        .or(() -> Optional.ofNullable(pods.get(address)).map(PodHost.Sandbox::host))
        .filter(
            to ->
                to.machine().powered()
                    && (to.equals(from)
                        || (!infrastructure.network().blocked(from.name(), to.name())
                            && !infrastructure.network().blocked(to.name(), from.name()))));
  }

  long roundTripNanos(String from, String to) {
    return LOCAL_NANOS
        + (from.equals(to)
            ? 0
            : infrastructure.network().sampleDelayNanos(from, to, random)
                + infrastructure.network().sampleDelayNanos(to, from, random));
  }

  /**
   * Returns where a TCP connection to a service, a node or a pod ends.
   *
   * @param client the address of the pod that opens it; empty for the node itself
   */
  public Route route(PodHost from, String client, String address, int port) {
    if (!pods.containsKey(address) && from.routes().isServiceAddress(address)) {
      return forward(from, client, address, port).orElseGet(Route.Closed::new);
    }
    return reachable(from, address)
        .filter(node -> machines.containsKey(address))
        .flatMap(node -> forward(node, client, "", port))
        .orElseGet(() -> direct(from, address, port));
  }

  /**
   * Returns where a connection from outside to a node may end, each with the same probability. It
   * changes nothing.
   *
   * @param port a node port, a host port, or the port of a service that has a node port
   */
  public List<Route> fromOutside(PodHost host, int port) {
    if (!host.machine().powered()) {
      return List.of(new Route.Silent(host.name() + " is off"));
    }
    List<Route> routes =
        host.routes().published(port).stream()
            .map(backend -> direct(host, backend.address(), backend.port()))
            .toList();
    return routes.isEmpty() ? List.of(toNode(host, port)) : routes;
  }

  /** Returns the name of the pod that a container belongs to; empty if there is none. */
  public static String podName(Container container) {
    return PodHost.label(container, PodHost.POD_NAME);
  }

  private Optional<Route> forward(PodHost proxy, String client, String address, int port) {
    return proxy
        .routes()
        .forward(address, port, client, infrastructure.nowNanos(), random)
        .map(backend -> direct(proxy, backend.address(), backend.port()));
  }

  private Route direct(PodHost from, String address, int port) {
    return reachable(from, address)
        .map(
            host -> pods.containsKey(address) ? toPod(pods.get(address), port) : toNode(host, port))
        .orElseGet(() -> new Route.Silent(from.name() + " cannot reach " + address));
  }

  /** The containers of a pod share its ports. One that declares the port comes first. */
  static Route toPod(PodHost.Sandbox sandbox, int port) {
    List<String> declaring =
        Pods.allContainers(sandbox.pod()).stream()
            .filter(
                one ->
                    one.trees("ports").stream()
                        .anyMatch(declared -> declared.number("containerPort") == port))
            .map(one -> one.text("name"))
            .toList();
    Predicate<StandaloneContainer> declares =
        one -> declaring.contains(PodHost.label(one.container(), ContainerLaunches.CONTAINER_NAME));
    return sandbox
        .host()
        .containersOf(sandbox.pod().uid())
        .filter(
            one ->
                one.container().state().alive()
                    && one.lifecycle().runsServer()
                    && (declares.test(one) || one.lifecycle().program().mayListenOn(port)))
        .min(Comparator.comparing(one -> !declares.test(one)))
        .<Route>map(one -> new Route.Open(one.lifecycle(), sandbox.host().name(), port))
        .orElseGet(Route.Closed::new);
  }

  /**
   * Connects to a host port, to a pod on the node's network, or to a port that {@code docker run}
   * has published.
   */
  private static Route toNode(PodHost host, int port) {
    Stream<Route> ofPods =
        host.sandboxes().stream()
            .flatMap(
                sandbox ->
                    sandbox.pod().flag("spec.hostNetwork")
                        ? Stream.of(toPod(sandbox, port))
                        : PodHostPort.of(sandbox.pod()).stream()
                            .filter(one -> one.number() == port)
                            .map(one -> toPod(sandbox, one.containerPort())));
    Stream<Route> published =
        host.containers().standalone().all().stream()
            .filter(one -> one.container().state().alive())
            .flatMap(
                one ->
                    one.container().hostPorts().stream()
                        .filter(binding -> binding.getPublishedPort() == port)
                        .map(
                            binding ->
                                new Route.Open(
                                    one.lifecycle(), host.name(), binding.getTargetPort())));
    return Stream.concat(ofPods, published)
        .filter(Route.Open.class::isInstance)
        .findFirst()
        .orElseGet(Route.Closed::new);
  }
}
