package dev.swarmsim.simulator.advice.swarm.harm;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.HostReference;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The links of a swarm at one time: published ports, routes of proxies, and the hosts that settings
 * name.
 */
final class ServiceLinks {
  private final SortedMap<String, ServiceView> services;
  private final Map<String, List<ServiceView>> byHostName = new HashMap<>();
  private final Map<String, List<ServiceView>> byNetwork = new HashMap<>();
  private final Map<String, List<Call>> callsByClient = new HashMap<>();
  private final Map<LabelProxy, List<ServiceView>> proxies = new EnumMap<>(LabelProxy.class);
  private final SortedMap<String, ServiceLink> published = new TreeMap<>(NaturalOrder.INSTANCE);

  /** A host that a setting of a service names. */
  record Call(ServiceView client, String setting, HostReference target) {
    String origin() {
      return "the " + setting + " of " + client.name();
    }

    ServiceLink to(ServiceView server) {
      return new ServiceLink(origin(), server, target.port(), List.of(client), Optional.empty());
    }
  }

  ServiceLinks(SwarmState state) {
    this.services = ServiceView.allOf(state);
    for (ServiceView view : services.values()) {
      view.hostNames()
          .forEach(name -> byHostName.computeIfAbsent(name, _ -> new ArrayList<>()).add(view));
      view.networks()
          .forEach(name -> byNetwork.computeIfAbsent(name, _ -> new ArrayList<>()).add(view));
      for (PortConfig port : view.service().getEndpoint().getPortsList()) {
        // Each task gets another port of its host if none is given.
        if (port.getPublishedPort() != 0) {
          published.put(
              origin(port),
              new ServiceLink(
                  origin(port), view, port.getTargetPort(), List.of(), Optional.empty()));
        }
      }
    }
    for (LabelProxy kind : LabelProxy.values()) {
      proxies.put(kind, services.values().stream().filter(kind::runsIn).toList());
    }
  }

  static String origin(PortConfig port) {
    return "the published port " + port.getPublishedPort() + "/" + Prose.word(port.getProtocol());
  }

  /** Returns the services that run, by name. */
  SortedMap<String, ServiceView> services() {
    return services;
  }

  /** Returns the published ports, by origin. */
  SortedMap<String, ServiceLink> published() {
    return published;
  }

  /**
   * Returns the routes that a service's labels ask for. Without a known proxy, they have no client.
   */
  List<ServiceLink> proxied(ServiceView server) {
    var found = new ArrayList<ServiceLink>();
    proxies.forEach((kind, running) -> found.addAll(kind.links(server, running)));
    return found;
  }

  boolean isProxy(ServiceView view) {
    return proxies.keySet().stream().anyMatch(kind -> kind.runsIn(view));
  }

  List<Call> calls(ServiceView client) {
    return callsByClient.computeIfAbsent(client.name(), _ -> readCalls(client));
  }

  private static List<Call> readCalls(ServiceView client) {
    var calls = new ArrayList<Call>();
    client
        .settings()
        .forEach((setting, text) ->
            HostReference.in(text).forEach(target -> calls.add(new Call(client, setting, target))));
    return calls;
  }

  /** Returns the services that have a name or alias, on any network. */
  List<ServiceView> named(String hostName) {
    return byHostName.getOrDefault(hostName, List.of());
  }

  /** Returns the services that share a network with one, by name. */
  SortedSet<String> neighbours(ServiceView view) {
    var names = new TreeSet<String>();
    view.networks()
        .forEach(network -> byNetwork.get(network).forEach(other -> names.add(other.name())));
    names.remove(view.name());
    return names;
  }

  /** Returns the service to which a name leads a client. */
  Optional<ServiceView> resolve(ServiceView client, String hostName) {
    return named(hostName).stream().filter(server -> client.resolves(hostName, server)).findFirst();
  }

  /** Returns the link of a call whose name resolves. */
  Optional<ServiceLink> follow(Call call) {
    return resolve(call.client(), call.target().service()).map(call::to);
  }

  /** Returns the names of the services that a client's settings lead to. */
  Set<String> serversOf(ServiceView client) {
    var names = new HashSet<String>();
    calls(client).forEach(call -> follow(call).ifPresent(link -> names.add(link.server().name())));
    names.remove(client.name());
    return names;
  }
}
