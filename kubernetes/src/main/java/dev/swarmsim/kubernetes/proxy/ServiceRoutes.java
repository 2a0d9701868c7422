package dev.swarmsim.kubernetes.proxy;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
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
    return published(port, (service, offered) -> offered.count("nodePort"));
  }

  /** Returns the ready endpoints of a service's port, on all nodes. */
  public List<Backend> ready(Tree service, Tree offered) {
    return backends(service, offered, false, "conditions.ready");
  }

  /** Returns the ready endpoints, or else those that still serve while they terminate. */
  private List<Backend> backends(Tree service, Tree offered, String policy) {
    boolean local = service.text(policy).equals("Local");
    List<Backend> ready = backends(service, offered, local, "conditions.ready");
    return ready.isEmpty() ? backends(service, offered, local, "conditions.serving") : ready;
  }

  private List<Backend> backends(Tree service, Tree offered, boolean local, String condition) {
    return slices(service)
        .flatMap(slice ->
            slice.trees("ports").stream()
                .filter(port -> port.text("name").equals(offered.text("name")))
                .flatMap(port ->
                    slice.trees("endpoints").stream()
                        .filter(one ->
                            !one.isOff(condition)
                                && (!one.isOff("conditions.ready")
                                    || one.flag("conditions.terminating"))
                                && (!local || one.text("nodeName").equals(node)))
                        .flatMap(one -> one.texts("addresses").stream().limit(1))
                        .map(address -> new Backend(address, port.count("port")))))
        .toList();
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
