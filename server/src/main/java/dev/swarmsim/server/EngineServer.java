package dev.swarmsim.server;

import dev.swarmsim.server.api.ArchiveUploads;
import dev.swarmsim.server.client.ClientNetwork;
import dev.swarmsim.server.client.QuorumOutage;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpServer;
import dev.swarmsim.server.http.Limits;
import dev.swarmsim.server.kube.KubeApi;
import dev.swarmsim.server.kube.KubeCredentials;
import dev.swarmsim.server.kube.KubeDialect;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.swarm.EngineDialect;
import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.WorldChange;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/**
 * Serves a live world: an Engine API per node, the control port, and published ports.
 *
 * <p>Nodes get consecutive TCP ports and optionally Unix sockets. A node's listeners are closed
 * while its daemon is down, so that connecting fails as it would with a real daemon.
 */
public final class EngineServer implements AutoCloseable {
  private final LiveWorld world;
  private final HttpServer server;
  private final ClientNetwork network;
  private final Map<String, EngineListeners> engines = new LinkedHashMap<>();
  private final Map<String, InetSocketAddress> addresses = new LinkedHashMap<>();
  private final Map<String, Path> sockets = new LinkedHashMap<>();
  private final Map<String, EngineListeners> apiServers = new ConcurrentHashMap<>();
  private final Optional<PublishedPorts> published;
  private final InetSocketAddress control;

  /** Whether a daemon may have started or stopped. Confined to the world's thread. */
  private boolean listenersStale = true;

  private EngineServer(
      SessionWorld world, List<String> nodes, ListenOptions options, HttpServer server)
      throws IOException {
    this.network =
        new ClientNetwork(
            new QuorumOutage(world.live(), world.endpoint(EndpointName.CONTROL)),
            world.scenario().cluster().managers().count());
    this.world = world.live();
    this.server = server;
    this.control =
        server
            .open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), options.controlPort()),
                new ControlPortHandler(world, network, options.command()))
            .address();
    if (options.socketDirectory().isPresent()) {
      Files.createDirectories(options.socketDirectory().get());
    }
    int port = options.firstPort();
    for (String node : nodes) {
      engines.put(
          node,
          EngineListeners.open(
              network.before(world.endpoint(EndpointName.engine(node)), new EngineDialect()),
              server,
              options.certificates(),
              new InetSocketAddress(options.host(), port),
              options.socketDirectory().map(directory -> directory.resolve(node + ".sock"))));
      addresses.put(node, engines.get(node).address());
      engines.get(node).socket().ifPresent(path -> sockets.put(node, path));
      port = port == 0 ? 0 : port + 1;
    }
    this.published =
        options.publishes() && this.world.orchestrator().has(Capability.PUBLISHED_PORTS)
            ? Optional.of(new PublishedPorts(world, nodes, server))
            : Optional.empty();
    var _ = this.world.enter(this::observeMachines);
    this.world.watch(this::updateListeners);
  }

  private Void observeMachines(WorldStage stage) {
    listenersStale = true;
    stage.watchedBy(
        new Observer() {
          @Override
          public void worldChanged(WorldChange change) {
            listenersStale = true;
          }

          // Kubernetes reports its faults only in the log.
          @Override
          public void logged(RunLogLine line) {
            listenersStale |= line.kind() == RunLogLine.Kind.FAULT;
          }
        });
    return null;
  }

  /**
   * Starts serving a world that was created with {@link #handlers}.
   *
   * @param nodes node names, in the order of their ports
   * @throws IOException if a port or socket is in use
   * @throws IllegalArgumentException if a node's port would exceed 65535
   */
  public static EngineServer open(SessionWorld world, List<String> nodes, ListenOptions options)
      throws IOException {

    var server = new HttpServer(Limits.DEFAULT, new ArchiveUploads());
    try {
      return new EngineServer(world, nodes, options, server);
    } catch (IOException | IllegalArgumentException taken) {
      server.close();
      throw taken;
    }
  }

  /**
   * Returns a factory that creates the handler for an endpoint name.
   *
   * @param reader parses the steps that are sent to the control port
   */
  public static BiFunction<LiveWorld, String, HttpHandler> handlers(
      ClusterLayout nodes, ScenarioReader reader) {
    Set<String> names = new HashSet<>(nodes.names());
    return (world, endpoint) -> EndpointName.handler(endpoint, world, nodes, names, reader);
  }

  /** Opens and closes listeners to match the running daemons and the published ports. */
  private void updateListeners(WorldStage stage) {
    apiServers.forEach(
        (node, listeners) -> listenersStale |= !listeners.update(KubeApi.runs(stage, node)));
    if (listenersStale) {
      listenersStale = false;
      engines.forEach((node, listeners) -> listenersStale |= !listeners.update(stage.runs(node)));
    }
    published.ifPresent(ports -> ports.update(stage));
  }

  /**
   * Also serves the Kubernetes API of some nodes, with the guards of the Engine ports. Call it
   * before the world is started.
   *
   * @param firstPort the port of the first node; 0 for free ports
   * @return the address of each node's API, in their order
   * @throws IOException if a port is in use
   */
  public SequencedMap<String, InetSocketAddress> serveKubernetes(
      SessionWorld session, List<String> nodes, ListenOptions options, int firstPort)
      throws IOException {
    var opened = new LinkedHashMap<String, InetSocketAddress>();
    for (String node : nodes) {
      var address =
          new InetSocketAddress(options.host(), firstPort == 0 ? 0 : firstPort + opened.size());
      apiServers.put(
          node,
          EngineListeners.openWithOptionalTls(
              network.before(
                  new KubeCredentials(session.endpoint(EndpointName.api(node))), new KubeDialect()),
              server,
              options.certificates(),
              address));
      opened.put(node, apiServers.get(node).address());
    }
    return opened;
  }

  /** Returns the address of each node's Engine API, in node order. */
  public Map<String, InetSocketAddress> addresses() {
    return Collections.unmodifiableMap(addresses);
  }

  /** Returns the Unix socket of each node's Engine API, in node order; empty if disabled. */
  public Map<String, Path> sockets() {
    return Collections.unmodifiableMap(sockets);
  }

  /** Returns the address of a node's published ports; empty if they are not served. */
  public Optional<InetAddress> publishedAt(String node) {
    return published.map(ports -> ports.address(node));
  }

  /** Returns the faults between the clients and the nodes. */
  public ClientNetwork network() {
    return network;
  }

  /** Returns the address of the control port. */
  public InetSocketAddress control() {
    return control;
  }

  /** Closes all listeners and their connections. */
  @Override
  public void close() {
    world.watch(_ -> {});
    engines.values().forEach(EngineListeners::close);
    apiServers.values().forEach(EngineListeners::close);
    server.close();
  }
}
