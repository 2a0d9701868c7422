package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.object.PodHostPort;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.proxy.NetworkPolicies;
import dev.swarmsim.kubernetes.proxy.ServiceRoutes;
import dev.swarmsim.simulator.container.MachineNetwork;
import dev.swarmsim.simulator.container.RegistryDirectory;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.files.HostFiles;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.container.tool.HttpCall;
import dev.swarmsim.simulator.container.tool.HttpReply;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.machine.net.PacketRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The flat network of all pods. A connection is computed and not sent: it works if both machines
 * have power, and no partition, firewall or network policy lies between them.
 *
 * <p>As with Flannel, a packet to a pod of another node is wrapped in VXLAN and sent to that node's
 * {@link #VXLAN_PORT}; the reply goes to the same port of the first.
 */
public final class PodNetwork {
  /** The UDP port of VXLAN in Linux, which Flannel uses. */
  public static final int VXLAN_PORT = 8472;

  /** The address from which visitors come, as network policies see it (RFC 5737). */
  private static final String VISITOR = "203.0.113.1";

  private static final long DEFERRED_START_NANOS = 5 * Times.SECOND;
  private static final long LOCAL_NANOS = 100_000;

  private final Infrastructure infrastructure;
  private final PacketFilters filters;
  private final RandomGenerator random;
  private final RegistryDirectory registries = new RegistryDirectory();
  private final HostFiles disks = new HostFiles();
  private final List<PodHost> hosts = new ArrayList<>();

  /** By name and by address; never iterated. */
  private final Map<String, PodHost> machines = new HashMap<>();

  /** The pods with an address of their own; never iterated. */
  private final Map<String, PodHost.Sandbox> pods = new HashMap<>();

  private final List<Consumer<PodHost.Sandbox>> listeners = new ArrayList<>();

  /** What starts each deferred pod, and the time by which they run after that. */
  private final List<Runnable> deferred = new ArrayList<>();

  private long completeNanos;

  public PodNetwork(Infrastructure infrastructure) {
    this.infrastructure = infrastructure;
    this.filters = infrastructure.network().filters();
    this.random = infrastructure.streams().stream("pod-traffic");
  }

  void defer(Runnable start) {
    deferred.add(start);
  }

  /** Starts all deferred pods, and returns how long it takes until they accept connections. */
  long startDeferred() {
    if (!deferred.isEmpty()) {
      completeNanos = infrastructure.nowNanos() + DEFERRED_START_NANOS;
      deferred.forEach(Runnable::run);
      deferred.clear();
    }
    return Math.max(0, completeNanos - infrastructure.nowNanos());
  }

  void add(PodHost host) {
    hosts.add(host);
    machines.put(host.name(), host);
    machines.put(host.address(), host);
    host.containers().platform().share(registries);
    host.containers()
        .platform()
        .connectTo(
            new MachineNetwork() {
              @Override
              public Route connect(String name, int port) {
                PodHost target =
                    name.equals("localhost") || name.startsWith("127.") ? host : machines.get(name);
                return route(host, "", target == null ? name : target.address(), port);
              }

              @Override
              public ContainerNetwork inside(Container container, String hostsFile) {
                return new PodTraffic(
                    host, PodHost.label(container, PodHost.POD_UID), hostsFile, Optional.empty());
              }

              @Override
              public ContainerNetwork outside() {
                return new PodTraffic(host, "", "127.0.0.1 localhost", Optional.empty());
              }
            });
  }

  /** Returns the files of all disks that drivers provide, which no machine owns. */
  HostFiles disks() {
    return disks;
  }

  List<PodHost> hosts() {
    return hosts;
  }

  public Optional<PodHost> machine(String nameOrAddress) {
    return Optional.ofNullable(machines.get(nameOrAddress));
  }

  /** Gives a machine an unused address. The tunnels to its pods follow immediately. */
  public void readdress(PodHost host, String address) {
    machines.remove(host.address());
    host.address(address);
    machines.put(address, host);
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
    if (sandbox.hasOwnAddress()) {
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
  private Optional<PodHost> reachable(PodHost from, String address) {
    return hostOf(address)
        .filter(to ->
            to.machine().powered()
                && (to.equals(from)
                    || (!infrastructure.network().blocked(from.name(), to.name())
                        && !infrastructure.network().blocked(to.name(), from.name()))));
  }

  /** Returns the machine that responds to a ping with so many bytes of data. */
  Optional<PodHost> ping(PodHost from, String address, int dataBytes) {
    return reachable(from, address)
        .filter(to ->
            !pods.containsKey(address)
                || (PacketFilters.passes(tunnelFirewall(from, to), true)
                    && fits(from, to, dataBytes + PacketFilters.PING_HEADER_BYTES)));
  }

  private Optional<PacketRule> tunnelFirewall(PodHost one, PodHost other) {
    return filters
        .firewall(one.name(), other.name(), VXLAN_PORT)
        .or(() -> filters.firewall(other.name(), one.name(), VXLAN_PORT));
  }

  private boolean fits(PodHost from, PodHost to, int packetBytes) {
    return PacketFilters.passes(
        filters.tooLarge(from.name(), to.name(), PacketFilters.USUAL_MTU, packetBytes), true);
  }

  /**
   * Returns the response to a request, unless one of the two is too large for the tunnel. That
   * begins at the node which has the address, or else at the client's.
   */
  Optional<HttpReply> exchange(PodHost client, String address, Route.Open open, HttpCall call) {
    PodHost entry = machine(address).orElse(client);
    PodHost owner = machines.get(open.node());
    boolean tunnelled =
        open.container()
            .container()
            .flatMap(container -> owner.sandbox(PodHost.label(container, PodHost.POD_UID)))
            .filter(PodHost.Sandbox::hasOwnAddress)
            .isPresent();
    IntPredicate carried =
        bytes -> !tunnelled || fits(entry, owner, PacketFilters.tcpPacketBytes(bytes));
    return carried.test(call.body().size())
        ? ContainerServers.respond(open, call)
            .map(reply -> carried.test(reply.sizeBytes()) ? reply : HttpReply.LOST)
        : Optional.of(HttpReply.LOST);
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
        .filter(_ -> machines.containsKey(address))
        .filter(node -> filters.firewall(from.name(), node.name(), port).isEmpty())
        .flatMap(node -> forward(node, client, "", port))
        .orElseGet(() -> direct(from, client, address, port, true));
  }

  /**
   * Returns where a connection from outside to a node may end, each with the same probability. It
   * changes nothing.
   *
   * @param port a node port, a host port, or the port of a service that has a node port
   */
  public List<Supplier<Route>> fromOutside(PodHost host, int port) {
    return waysIn(host, port, false);
  }

  /** Opens a connection from outside to a node; see {@link #fromOutside}. */
  public Route visit(PodHost host, int port) {
    List<Supplier<Route>> ways = waysIn(host, port, true);
    return ways.get(random.nextInt(ways.size())).get();
  }

  /**
   * Returns whether a backend serves the visitors that any node forwards over an intact network.
   */
  boolean servesVisitors(ServiceRoutes.Backend backend) {
    return hostOf(backend.address())
        .filter(host ->
            direct(host, VISITOR, backend.address(), backend.port(), false) instanceof Route.Open)
        .isPresent();
  }

  /** Returns whether a pod refuses connections to a port, even those that its policies allow. */
  public boolean refuses(String address, int port) {
    return pod(address).filter(pod -> toPod(pod, port) instanceof Route.Closed).isPresent();
  }

  /** Returns the machine that has an address of a pod or a node. */
  Optional<PodHost> hostOf(String address) {
    return machine(address).or(() -> pod(address).map(PodHost.Sandbox::host));
  }

  private List<Supplier<Route>> waysIn(PodHost host, int port, boolean real) {
    if (!host.machine().powered()) {
      return List.of(() -> new Route.Silent(host.name() + " is off"));
    }
    Optional<PacketRule> firewall = visitorFirewall(host, port);
    if (!PacketFilters.passes(firewall, real)) {
      return List.of(() -> dropped(firewall.orElseThrow()));
    }
    List<Supplier<Route>> ways =
        host.routes().published(port).stream()
            .<Supplier<Route>>map(
                backend -> () -> direct(host, VISITOR, backend.address(), backend.port(), real))
            .toList();
    return ways.isEmpty() ? List.of(() -> unlessHung(toNode(host, port))) : ways;
  }

  /** Returns the firewall that closes a port for visitors, or the node port that it stands for. */
  public Optional<PacketRule> visitorFirewall(PodHost host, int port) {
    return filters.firewalls().isEmpty()
        ? Optional.empty()
        : filters
            .firewall(PacketFilters.OUTSIDE, host.name(), port)
            .or(() ->
                filters.firewall(
                    PacketFilters.OUTSIDE, host.name(), host.routes().nodePort(port).orElse(port)));
  }

  /** Returns whether a node has something for visitors at a port; see {@link #fromOutside}. */
  public static boolean offers(PodHost host, int port) {
    return host.routes().nodePort(port).isPresent() || toNode(host, port) instanceof Route.Open;
  }

  /** Returns the name of the pod that a container belongs to; empty if there is none. */
  public static String podName(Container container) {
    return PodHost.label(container, PodHost.POD_NAME);
  }

  private Optional<Route> forward(PodHost proxy, String client, String address, int port) {
    return proxy
        .routes()
        .forward(address, port, client, infrastructure.nowNanos(), random)
        .map(backend -> direct(proxy, client, backend.address(), backend.port(), true));
  }

  private Route direct(PodHost from, String client, String address, int port, boolean real) {
    Optional<PodHost> to = reachable(from, address);
    if (to.isEmpty()) {
      return new Route.Silent(from.name() + " cannot reach " + address);
    }
    PodHost.Sandbox pod = pods.get(address);
    Optional<PacketRule> firewall =
        pod == null
            ? filters.firewall(from.name(), to.get().name(), port)
            : tunnelFirewall(from, to.get());
    if (!PacketFilters.passes(firewall, real)) {
      return dropped(firewall.orElseThrow());
    }
    if (!policiesAllow(client.isEmpty() ? from.address() : client, address, port)) {
      return new Route.Silent("a network policy drops the packets to port " + port);
    }
    return unlessHung(pod == null ? toNode(to.get(), port) : toPod(pod, port));
  }

  private static Route unlessHung(Route route) {
    return route instanceof Route.Open open && open.container().hangs()
        ? new Route.Silent("the container on " + open.node() + " hangs")
        : route;
  }

  /** Each end is filtered on its own node. A pod is always open to itself and to that node. */
  private boolean policiesAllow(String client, String address, int port) {
    PodHost.Sandbox source = pods.get(client);
    PodHost.Sandbox target = pods.get(address);
    var from = new NetworkPolicies.End(source == null ? Tree.EMPTY : source.pod(), client);
    var to = new NetworkPolicies.End(target == null ? Tree.EMPTY : target.pod(), address);
    return client.equals(address)
        || ((source == null || source.host().routes().policies().allowsOut(from, to, "TCP", port))
            && (target == null
                || client.equals(target.host().address())
                || target.host().routes().policies().allowsIn(from, to, "TCP", port)));
  }

  private static Route dropped(PacketRule firewall) {
    return new Route.Silent("a firewall drops the packets to port " + firewall.value());
  }

  /** The containers of a pod share its ports. One that declares the port comes first. */
  static Route toPod(PodHost.Sandbox sandbox, int port) {
    List<String> declaring =
        Pods.allContainers(sandbox.pod()).stream()
            .filter(one ->
                one.trees("ports").stream()
                    .anyMatch(declared -> declared.number("containerPort") == port))
            .map(one -> one.text("name"))
            .toList();
    Predicate<StandaloneContainer> declares =
        one -> declaring.contains(PodHost.label(one.container(), ContainerLaunches.CONTAINER_NAME));
    return sandbox
        .host()
        .containersOf(sandbox.pod().uid())
        .filter(one ->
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
            .flatMap(sandbox ->
                sandbox.pod().flag("spec.hostNetwork")
                    ? Stream.of(toPod(sandbox, port))
                    : PodHostPort.of(sandbox.pod()).stream()
                        .filter(one -> one.number() == port)
                        .map(one -> toPod(sandbox, one.containerPort())));
    Stream<Route> published =
        host.containers().standalone().all().stream()
            .filter(one -> one.container().state().alive())
            .flatMap(one ->
                one.container().hostPorts().stream()
                    .filter(binding -> binding.getPublishedPort() == port)
                    .map(binding ->
                        new Route.Open(one.lifecycle(), host.name(), binding.getTargetPort())));
    return Stream.concat(ofPods, published)
        .filter(Route.Open.class::isInstance)
        .findFirst()
        .orElseGet(Route.Closed::new);
  }
}
