package dev.swarmsim.server;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpListener;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.http.HttpServer;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.container.tool.HttpReply;
import dev.swarmsim.simulator.engine.registry.RegistryRequest;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.cluster.PublishedRoutes;
import dev.swarmsim.simulator.scenario.Capability;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntPredicate;

/**
 * Listens on the published TCP ports of services and containers, so that curl can show the routing
 * mesh.
 *
 * <p>All nodes publish the same ports, so each gets a separate loopback address: 127.0.1.1,
 * 127.0.1.2 and so on. Except for registries and static sites, the response names the task that the
 * load balancer chose.
 *
 * <p>The ports of standalone containers are also served on 127.0.0.1, because clients such as
 * Testcontainers connect to the host of {@code DOCKER_HOST}. If several nodes publish the same
 * port, the first one to do so has it.
 */
final class PublishedPorts {
  private static final int HIGHEST_BYTE = 254;

  /** Virtual time between two polls of the services' ports. */
  private static final long POLL_NANOS = 100_000_000;

  /** A published port of a node, on 127.0.0.1 or on the node's own address. */
  private record Binding(String node, int port, boolean localhost) implements Comparable<Binding> {
    private static final Comparator<Binding> ORDER =
        Comparator.comparing(Binding::node)
            .thenComparingInt(Binding::port)
            .thenComparing(Binding::localhost);

    @Override
    public int compareTo(Binding other) {
      return ORDER.compare(this, other);
    }
  }

  private final SessionWorld world;
  private final HttpServer server;
  private final Map<String, InetAddress> addresses = new TreeMap<>();
  private final Map<Binding, HttpListener> open = new TreeMap<>();
  private final SortedSet<Binding> unavailable = new TreeSet<>();
  private final SortedSet<Binding> ofServices = new TreeSet<>();
  private long polledAtNanos = -POLL_NANOS;

  PublishedPorts(SessionWorld world, List<String> nodes, HttpServer server) {
    this.world = world;
    this.server = server;
    for (int i = 0; i < nodes.size(); i++) {
      addresses.put(nodes.get(i), loopback(i));
    }
  }

  private static InetAddress loopback(int number) {
    try {
      return InetAddress.getByAddress(
          new byte[] {
            127, 0, (byte) (1 + number / HIGHEST_BYTE), (byte) (1 + number % HIGHEST_BYTE)
          });
    } catch (UnknownHostException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  InetAddress address(String node) {
    return addresses.get(node);
  }

  /** Opens and closes listeners to match the published ports. Runs on the world's thread. */
  void update(WorldStage stage) {
    SortedSet<Binding> desired = desired(stage);
    for (Binding binding : List.copyOf(open.keySet())) {
      if (!desired.contains(binding)) {
        open.remove(binding).close();
        unavailable.removeIf(waiting -> waiting.port() == binding.port());
      }
    }
    unavailable.retainAll(desired);
    for (Binding binding : desired) {
      if (!open.containsKey(binding) && !unavailable.contains(binding)) {
        open(binding);
      }
    }
  }

  private SortedSet<Binding> desired(WorldStage stage) {
    if (polledAtNanos <= stage.nowNanos() - POLL_NANOS) {
      polledAtNanos = stage.nowNanos();
      ofServices.clear();
      for (String node : addresses.keySet()) {
        routes(stage).ports(node).forEach(port -> ofServices.add(new Binding(node, port, false)));
      }
    }
    var desired = new TreeSet<>(ofServices);
    // Not polled: clients connect as soon as their container has started.
    for (String node : addresses.keySet()) {
      for (int port : routes(stage).standalonePorts(node)) {
        desired.add(new Binding(node, port, false));
        desired.add(new Binding(node, port, true));
      }
    }
    return desired;
  }

  private static PublishedRoutes routes(WorldStage stage) {
    stage.orchestrator().require(Capability.PUBLISHED_PORTS, "--publish");
    return stage.cluster().containers().published();
  }

  private void open(Binding binding) {
    try {
      open.put(
          binding,
          server.open(
              new InetSocketAddress(
                  binding.localhost()
                      ? InetAddress.getLoopbackAddress()
                      : addresses.get(binding.node()),
                  binding.port()),
              world.endpoint(EndpointName.mesh(binding.node(), binding.port()))));
    } catch (IOException inUse) {
      // The port is privileged (below 1024) or in use. Retry when it is released or republished.
      unavailable.add(binding);
    }
  }

  /** Returns the handler for a published port of a node. */
  static HttpHandler handler(LiveWorld world, String node, int port) {
    return request ->
        world.enter(stage ->
            routes(stage).route(node, port) instanceof Route.Open open
                ? respond(open, request, bytes -> routes(stage).carries(node, open, bytes))
                : HttpResponse.hangUp());
  }

  private static HttpResponse respond(Route.Open route, HttpRequest request, IntPredicate fits) {
    if (!fits.test(request.body().length())) {
      return HttpResponse.hangUp();
    }
    var query = new TreeMap<String, String>();
    request.query().keySet().forEach(name -> query.put(name, request.parameter(name).orElse("")));
    HttpReply reply =
        ContainerServers.reply(
            route,
            new RegistryRequest(
                request.method(),
                request.path(),
                query,
                request.header("authorization").orElse(""),
                request.body()),
            request.headers());
    if (!fits.test(reply.sizeBytes())) {
      return HttpResponse.hangUp();
    }
    return HttpResponse.of(
            reply.status(),
            reply.headers().getOrDefault("Content-Type", ""),
            reply.body().toByteArray())
        .with(reply.headers());
  }
}
