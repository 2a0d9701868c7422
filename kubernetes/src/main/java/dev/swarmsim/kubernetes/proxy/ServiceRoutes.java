package dev.swarmsim.kubernetes.proxy;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The names and forwarding rules of one node, from the services and endpoint slices that it has
 * seen. They stay in effect while the node cannot reach an API server.
 */
public final class ServiceRoutes {
  /** The label by which an endpoint slice names its service. */
  public static final String SERVICE_LABEL = "kubernetes.io/service-name";

  private static final String DOMAIN = ".svc.cluster.local";
  private static final int MAX_ALIASES = 8;

  /** An address and port to which a connection is forwarded. */
  public record Backend(String address, int port) {}

  /**
   * Which endpoints of a slice count.
   *
   * @param node the only node that they may be on; empty for any
   */
  public record Selection(String portName, String condition, String node) {
    /** Returns the endpoints of a slice. */
    public List<Backend> of(Tree slice) {
      var backends = new ArrayList<Backend>();
      for (Tree port : slice.trees("ports")) {
        for (Tree one :
            port.text("name").equals(portName) ? slice.trees("endpoints") : List.<Tree>of()) {
          if (counts(one) && !one.texts("addresses").isEmpty()) {
            backends.add(new Backend(one.texts("addresses").getFirst(), port.count("port")));
          }
        }
      }
      return backends;
    }

    private boolean counts(Tree endpoint) {
      return !endpoint.isOff(condition)
          && (!endpoint.isOff("conditions.ready") || endpoint.flag("conditions.terminating"))
          && (node.isEmpty() || endpoint.text("nodeName").equals(node));
    }
  }

  private record Affinity(Backend backend, long untilNanos) {}

  private final String node;
  private final ObjectCache objects = new ObjectCache();
  private final NetworkPolicies policies = new NetworkPolicies(new ObjectCache());
  private final Map<String, Affinity> affinities = new TreeMap<>();

  public ServiceRoutes(String node) {
    this.node = node;
  }

  /** Returns the cache that the node's watches fill. */
  public ObjectCache objects() {
    return objects;
  }

  /** Returns the node's filter for connections. Its cache is separate, since it has all pods. */
  public NetworkPolicies policies() {
    return policies;
  }

  /** Forgets everything, as after a reboot. */
  public void clear() {
    List.of(ApiKind.NETWORK_POLICY, ApiKind.NAMESPACE, ApiKind.POD)
        .forEach(policies.objects()::clear);
    List.of(ApiKind.SERVICE, ApiKind.ENDPOINT_SLICE).forEach(objects::clear);
    affinities.clear();
  }

  /** Returns the addresses of a name, with the search domains of a pod in a namespace. */
  public List<String> lookUp(String name, String namespace) {
    String plain = name.toLowerCase(Locale.ROOT);
    Stream<String> candidates =
        plain.endsWith(".")
            ? Stream.of(plain.substring(0, plain.length() - 1))
            : Stream.of(
                plain + "." + namespace + DOMAIN, plain + DOMAIN, plain + ".cluster.local", plain);
    return candidates
        .map(full -> addresses(full, 0))
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  private List<String> addresses(String name, int aliases) {
    if (name.endsWith(".pod.cluster.local")) {
      return Stream.of(name.substring(0, name.indexOf('.')).replace('-', '.'))
          .filter(Addresses::isValid)
          .toList();
    }
    List<String> parts =
        name.endsWith(DOMAIN)
            ? List.of(name.substring(0, name.length() - DOMAIN.length()).split("\\.", -1))
                .reversed()
            : List.of();
    Tree service =
        parts.size() == 2 || parts.size() == 3
            ? objects.find(ApiKind.SERVICE, parts.get(0), parts.get(1)).orElse(Tree.EMPTY)
            : Tree.EMPTY;
    if (service.isEmpty() || aliases > MAX_ALIASES) {
      return List.of();
    } else if (service.has("spec.externalName")) {
      return addresses(service.text("spec.externalName"), aliases + 1);
    } else if (parts.size() == 2 && Addresses.isValid(service.text("spec.clusterIP"))) {
      return List.of(service.text("spec.clusterIP"));
    }
    return slices(service)
        .flatMap(slice -> slice.trees("endpoints").stream())
        .filter(one ->
            !one.isOff("conditions.ready")
                && (parts.size() == 2 || one.text("hostname").equals(parts.get(2))))
        .flatMap(one -> one.texts("addresses").stream())
        .toList();
  }

  private Stream<Tree> slices(Tree service) {
    return objects
        .selected(
            ApiKind.ENDPOINT_SLICE,
            service.namespace(),
            Selector.ofLabels(Tree.of(SERVICE_LABEL, service.name())))
        .stream();
  }

  /** Returns whether an address belongs to a service: its own, or that of its load balancer. */
  public boolean isServiceAddress(String address) {
    return objects.all(ApiKind.SERVICE).stream().anyMatch(service -> has(service, address));
  }

  private static boolean has(Tree service, String address) {
    return service.text("spec.clusterIP").equals(address)
        || service.texts("spec.externalIPs").contains(address)
        || service.trees("status.loadBalancer.ingress").stream()
            .anyMatch(one -> one.text("ip").equals(address));
  }

  /**
   * Chooses the endpoint for a TCP connection at random, as iptables does.
   *
   * @param address of a service; empty for a node port
   * @param client the address from which it comes
   * @return empty if the connection is rejected
   */
  public Optional<Backend> forward(
      String address, int port, String client, long nowNanos, RandomGenerator random) {
    for (Tree service : objects.all(ApiKind.SERVICE)) {
      for (Tree offered : service.trees("spec.ports")) {
        if (offered.text("protocol").equals("TCP")
            && (address.isEmpty()
                ? offered.number("nodePort") == port
                : offered.number("port") == port && has(service, address))) {
          return choose(
              service,
              backends(
                  service,
                  offered,
                  address.isEmpty() ? "spec.externalTrafficPolicy" : "spec.internalTrafficPolicy"),
              service.key() + " " + port + " " + client,
              nowNanos,
              random);
        }
      }
    }
    return Optional.empty();
  }

  /**
   * Returns the endpoints among which a TCP connection from outside is forwarded.
   *
   * @param port a node port, or the port of a service that has one
   */
  public List<Backend> published(int port) {
    return published(
            port, (service, offered) -> backends(service, offered, "spec.externalTrafficPolicy"))
        .orElse(List.of());
  }

  /**
   * Like {@link #published(int)}, with a list for each endpoint slice that has some.
   *
   * @param reader does what {@link Selection#of} does. Nodes share slices, so it may share its
   *     lists
   */
  public List<List<Backend>> publishedBySlice(
      int port, BiFunction<Selection, Tree, List<Backend>> reader) {
    return published(
            port,
            (service, offered) -> bySlice(service, offered, "spec.externalTrafficPolicy", reader))
        .orElse(List.of());
  }

  private <T> Optional<T> published(int port, BiFunction<Tree, Tree, T> ofServiceAndPort) {
    for (Tree service : objects.all(ApiKind.SERVICE)) {
      for (Tree offered : service.trees("spec.ports")) {
        if (offered.text("protocol").equals("TCP")
            && offered.has("nodePort")
            && (offered.number("nodePort") == port || offered.number("port") == port)) {
          return Optional.of(ofServiceAndPort.apply(service, offered));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the node port that an argument of {@link #published(int)} stands for. */
  public Optional<Integer> nodePort(int port) {
    return published(port, (_, offered) -> offered.count("nodePort"));
  }

  /** Returns the ready endpoints of a service's port, on all nodes. */
  public List<Backend> ready(Tree service, Tree offered) {
    var selection = new Selection(offered.text("name"), "conditions.ready", "");
    return slices(service).flatMap(slice -> selection.of(slice).stream()).toList();
  }

  private List<Backend> backends(Tree service, Tree offered, String policy) {
    return bySlice(service, offered, policy, Selection::of).stream().flatMap(List::stream).toList();
  }

  /** Returns the ready endpoints, or else those that still serve while they terminate. */
  private List<List<Backend>> bySlice(
      Tree service,
      Tree offered,
      String policy,
      BiFunction<Selection, Tree, List<Backend>> reader) {
    String only = service.text(policy).equals("Local") ? node : "";
    for (String condition : List.of("conditions.ready", "conditions.serving")) {
      var selection = new Selection(offered.text("name"), condition, only);
      List<List<Backend>> found =
          slices(service)
              .map(slice -> reader.apply(selection, slice))
              .filter(some -> !some.isEmpty())
              .toList();
      if (!found.isEmpty()) {
        return found;
      }
    }
    return List.of();
  }

  private Optional<Backend> choose(
      Tree service, List<Backend> backends, String session, long nowNanos, RandomGenerator random) {
    if (backends.isEmpty()) {
      return Optional.empty();
    }
    affinities.values().removeIf(old -> old.untilNanos() <= nowNanos);
    Affinity known = affinities.get(session);
    Backend backend =
        known != null && backends.contains(known.backend())
            ? known.backend()
            : backends.get(random.nextInt(backends.size()));
    affinities.put(
        session,
        new Affinity(
            backend,
            nowNanos
                + Times.seconds(
                    service.number("spec.sessionAffinityConfig.clientIP.timeoutSeconds"))));
    return Optional.of(backend);
  }
}
