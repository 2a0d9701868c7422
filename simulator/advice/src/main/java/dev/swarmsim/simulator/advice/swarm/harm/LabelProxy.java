package dev.swarmsim.simulator.advice.swarm.harm;

import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.imported.PublicParts;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The table of the reverse proxies that take their routes from the labels of services. */
enum LabelProxy {
  TRAEFIK(
      "traefik",
      "traefik\\.(port|frontend\\..+|(http|tcp|udp)\\.(routers|services)\\..+)",
      "traefik\\.(.*\\.server\\.|[^.]+\\.)?port"),
  DOCKER_FLOW("docker-flow-proxy", "com\\.df\\.port(\\.\\d+)?", "com\\.df\\.port(\\.\\d+)?"),
  CADDY("caddy-docker-proxy", "caddy(_\\d+)?\\..*reverse_proxy", "");

  private static final Pattern ENABLE = Pattern.compile("(?i)traefik\\.enable");
  private static final Pattern NETWORK = Pattern.compile("(?i)traefik\\.(docker|swarm)\\.network");

  private final Pattern image;
  private final Pattern routeLabel;
  private final Pattern portLabel;

  LabelProxy(String image, String routeLabel, String portLabel) {
    this.image = Pattern.compile("(.*[/_-])?" + image);
    this.routeLabel = Pattern.compile(routeLabel, Pattern.CASE_INSENSITIVE);
    this.portLabel = Pattern.compile(portLabel, Pattern.CASE_INSENSITIVE);
  }

  boolean runsIn(ServiceView view) {
    return image.matcher(ImageName.of(view.container().getImage()).repository()).matches();
  }

  /** Returns whether a label explicitly turns a service's routes off. */
  static boolean isDisabled(ServiceView view) {
    return view.labels(ENABLE).values().stream().anyMatch("false"::equalsIgnoreCase);
  }

  /**
   * Traefik usually runs with exposedByDefault=false, and then ignores a service without this
   * label.
   */
  static boolean hasSwitch(ServiceView view) {
    return !view.labels(ENABLE).isEmpty();
  }

  /** Returns the routes to a service, through the best of some proxies of this kind. */
  List<ServiceLink> links(ServiceView server, List<ServiceView> proxies) {
    if (server.labels(routeLabel).isEmpty() || isDisabled(server) || runsIn(server)) {
      return List.of();
    }
    List<Harm.Reason> obstacles =
        proxies.stream().flatMap(proxy -> obstacle(proxy, server).stream()).toList();
    Optional<Harm.Reason> broken =
        obstacles.size() < proxies.size()
            ? Optional.empty()
            : obstacles.stream().max(Comparator.comparing(reason -> reason.doubt().isPresent()));
    String origin = "its route of " + Prose.word(this);
    List<Integer> ports =
        server.labels(portLabel).values().stream().map(ServiceView::port).distinct().toList();
    return (ports.isEmpty() ? List.of(0) : ports)
        .stream().map(port -> new ServiceLink(origin, server, port, proxies, broken)).toList();
  }

  /**
   * Traefik connects on the network that is named for a service. If the service is not on that, it
   * takes any.
   */
  private Optional<Harm.Reason> obstacle(ServiceView proxy, ServiceView server) {
    SortedSet<String> networks = server.networks();
    if (Collections.disjoint(networks, proxy.networks())) {
      return Optional.of(Harm.Reason.of("it shares no network with " + proxy.name()));
    }
    if (this != TRAEFIK || proxy.networks().containsAll(networks)) {
      return Optional.empty();
    }
    String named =
        server.labels(NETWORK).values().stream().findFirst().orElseGet(() -> defaultNetwork(proxy));
    if (!networks.contains(named)) {
      String doubt =
          "the network that %s takes for %s, which no label or option names"
              .formatted(proxy.name(), server.name());
      return Optional.of(
          Harm.Reason.of(proxy.name() + " is on only some of its networks")
              .dependingOn(Optional.of(doubt)));
    }
    return proxy.networks().contains(named)
        ? Optional.empty()
        : Optional.of(
            Harm.Reason.of(
                "its route uses the network %s, and %s is not on that"
                    .formatted(named, proxy.name())));
  }

  private static String defaultNetwork(ServiceView proxy) {
    Matcher option = PublicParts.PROXY_NETWORK.matcher(String.join(" ", proxy.settings().values()));
    return option.find() ? option.group(1) : "";
  }
}
