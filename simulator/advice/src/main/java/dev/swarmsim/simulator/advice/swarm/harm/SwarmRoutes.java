package dev.swarmsim.simulator.advice.swarm.harm;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.data.DataImage;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.Suggestions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Compares the {@link ServiceLinks} of a swarm before and after a change. A service that no longer
 * runs has no routes to compare.
 */
final class SwarmRoutes {
  private final ServiceLinks before;
  private final ServiceLinks after;
  private final List<String> command;
  private final List<Observation> seen = new ArrayList<>();

  private SwarmRoutes(ServiceLinks before, ServiceLinks after, List<String> command) {
    this.before = before;
    this.after = after;
    this.command = command;
  }

  /** Returns the routes of proxies that are certain to fail now. */
  static List<Observation> present(SwarmState state) {
    var now = new ServiceLinks(state);
    var routes = new SwarmRoutes(now, now, List.of());
    for (ServiceView server : now.services().values()) {
      now.proxied(server).stream()
          .filter(ServiceLink::isDead)
          .forEach(route -> routes.report(route, route.broken().orElseThrow()));
    }
    return routes.seen;
  }

  /** Returns the routes that have broken, and that the words of the command do not remove. */
  static List<Observation> between(SwarmState before, SwarmState after, List<String> command) {
    if (specs(before).equals(specs(after))) {
      return List.of();
    }
    var routes = new SwarmRoutes(new ServiceLinks(before), new ServiceLinks(after), command);
    routes.before.published().values().forEach(routes::comparePublished);
    for (ServiceView view : routes.after.services().values()) {
      routes.compareProxied(view);
      routes.compareHosts(view);
      routes.after.calls(view).forEach(routes::compareCall);
      routes.compareNeighbours(view);
    }
    return routes.seen;
  }

  private static List<ServiceSpec> specs(SwarmState state) {
    return state.store().all(ObjectKind.SERVICE).stream().map(Service::getSpec).toList();
  }

  private Optional<ServiceView> earlier(ServiceView view) {
    return Optional.ofNullable(before.services().get(view.name()));
  }

  private boolean hasOption(String option) {
    return command.stream().anyMatch(word -> word.equals(option) || word.startsWith(option + "="));
  }

  private void comparePublished(ServiceLink old) {
    ServiceLink now = after.published().get(old.origin());
    if (now == null) {
      if (!hasOption("--publish-rm")) {
        report(old, Harm.Reason.of(old.origin() + " is gone"));
      }
      return;
    }
    comparePort(List.of(old), now);
    ServiceView server = now.server();
    long places =
        server.state().running(server.service()).stream().map(Task::getNodeId).distinct().count();
    if (isInMesh(old) && !isInMesh(now) && places < server.state().nodes().size()) {
      doubt(
          now,
          now.origin() + " is open only on the nodes of its tasks",
          "the clients of " + now.origin() + ", which may use other nodes");
    }
  }

  private static boolean isInMesh(ServiceLink published) {
    return published.server().service().getEndpoint().getPortsList().stream()
        .anyMatch(port ->
            ServiceLinks.origin(port).equals(published.origin())
                && port.getPublishMode() != PortConfig.PublishMode.HOST);
  }

  private void compareProxied(ServiceView server) {
    List<ServiceLink> old = earlier(server).map(before::proxied).orElse(List.of());
    List<ServiceLink> routes = after.proxied(server);
    if (old.stream().anyMatch(ServiceLink::isDead)) {
      return;
    }
    for (ServiceLink route : routes) {
      if (route.broken().isPresent()
          && old.stream().noneMatch(one -> one.broken().equals(route.broken()))) {
        report(route, route.broken().get());
      }
      comparePort(old, route);
    }
    if (old.isEmpty() || LabelProxy.isDisabled(server)) {
      return;
    }
    ServiceLink first = old.getFirst();
    if (routes.isEmpty()) {
      if (!hasOption("--label-rm")) {
        report(first, Harm.Reason.of("the labels for " + first.origin() + " are gone"));
      }
    } else if (first.port() != 0
        && routes.getFirst().port() == 0
        && first.origin().equals(routes.getFirst().origin())) {
      report(first, Harm.Reason.of("no label gives the port for " + first.origin()));
    } else if (!first.clients().isEmpty() && routes.getFirst().clients().isEmpty()) {
      report(first, Harm.Reason.of("no proxy is left for " + first.origin()));
    } else if (LabelProxy.hasSwitch(first.server())
        && !LabelProxy.hasSwitch(server)
        && !hasOption("--label-rm")) {
      doubt(
          first,
          "its label traefik.enable is gone",
          "Traefik's option exposedByDefault, which may be false");
    } else if (first.clients().isEmpty()
        && !server.networks().containsAll(first.server().networks())) {
      doubt(
          first,
          "it leaves a network",
          "the networks of the proxy for " + server.name() + ", which is not a known service");
    }
  }

  private void compareHosts(ServiceView server) {
    Set<String> labels = ProxyHosts.incomplete(server);
    earlier(server).map(ProxyHosts::incomplete).ifPresent(labels::removeAll);
    for (String label : labels) {
      report(
          new ServiceLink(label, server, 0, List.of(), Optional.empty()),
          Harm.Reason.of("a host in its label " + label + " is empty or incomplete"));
    }
  }

  private void compareCall(ServiceLinks.Call call) {
    ServiceView client = call.client();
    if (client.hasHostsEntry(call.target().host())) {
      return;
    }
    List<ServiceLinks.Call> oldCalls = earlier(client).map(before::calls).orElse(List.of());
    var old = new ArrayList<ServiceLink>();
    oldCalls.stream()
        .filter(one -> one.setting().equals(call.setting()))
        .forEach(one -> before.follow(one).ifPresent(old::add));
    Optional<ServiceLink> now = after.follow(call);
    if (now.isPresent()) {
      comparePort(old, now.get());
      return;
    }
    String host = call.target().service();
    Optional<ServiceLinks.Call> same =
        oldCalls.stream().filter(one -> one.target().service().equals(host)).findFirst();
    // Another stack may have the same alias by chance.
    Optional<ServiceView> meant =
        after.named(host).stream()
            .filter(one -> one.name().equalsIgnoreCase(host) || one.stack().equals(client.stack()))
            .findFirst();
    Harm.Reason unresolved =
        Harm.Reason.of(
            "%s cannot resolve the name %s in its %s"
                .formatted(client.name(), host, call.setting()));
    if (same.isPresent()) {
      before.follow(same.get()).ifPresent(link -> report(link, unresolved));
    } else if (meant.isPresent() && !meant.get().name().equals(client.name())) {
      report(call.to(meant.get()), unresolved);
    } else if (!host.contains(".")) {
      old.removeIf(link -> after.serversOf(client).contains(link.server().name()));
      old.forEach(link -> unknownHost(link, host));
    }
  }

  /**
   * A name that resembles the old one is mistyped. It is part of a private value, so the report
   * does not show it.
   */
  private void unknownHost(ServiceLink old, String host) {
    String text = old.origin() + " no longer names a service";
    Optional<String> near = Suggestions.nearest(host, old.server().hostNames());
    if (near.isPresent()) {
      report(old, Harm.Reason.of(text + ", but a host that resembles " + near.get()));
    } else {
      doubt(old, text, "the new host in " + old.origin() + ", which may be outside the swarm");
    }
  }

  /**
   * Programs do not run, so a port counts as open until the route or the program's own port
   * changes.
   */
  private void comparePort(List<ServiceLink> earlierOnes, ServiceLink now) {
    ServiceView server = now.server();
    List<ServiceLink> old =
        earlierOnes.stream().filter(one -> one.server().name().equals(server.name())).toList();
    Set<Integer> declared = server.declaredPorts();
    if (old.isEmpty() || now.port() == 0 || declared.contains(now.port())) {
      return;
    }
    ServiceView oldServer = old.getFirst().server();
    boolean samePort = old.stream().anyMatch(one -> one.port() == now.port());
    if (samePort && (declared.isEmpty() || !oldServer.declaredPorts().contains(now.port()))) {
      return;
    }
    String text =
        "%s leads to the port %s, which it does not declare".formatted(now.origin(), now.port());
    boolean usedDeclared =
        old.stream().allMatch(one -> oldServer.declaredPorts().contains(one.port()));
    if (usedDeclared && (samePort || server.isConfiguredAs(oldServer))) {
      report(now, Harm.Reason.of(text));
    } else {
      doubt(
          now, text, "the port %s of %s, which may be closed".formatted(now.port(), server.name()));
    }
  }

  /**
   * An image or a secret may name a host, so a lost name can matter although no setting shows it.
   */
  private void compareNeighbours(ServiceView view) {
    Optional<ServiceView> old = earlier(view);
    if (old.isEmpty()
        || old.get()
            .task()
            .getSpec()
            .getNetworksList()
            .equals(view.task().getSpec().getNetworksList())) {
      return;
    }
    for (String name : before.neighbours(old.get())) {
      ServiceView other = before.services().get(name);
      compareUnnamed(old.get(), other);
      compareUnnamed(other, old.get());
    }
  }

  private void compareUnnamed(ServiceView client, ServiceView server) {
    ServiceView now = after.services().get(client.name());
    if (now == null || !mayCallUnnamed(client, server)) {
      return;
    }
    List<String> lost =
        server.hostNames().stream()
            .filter(name -> client.resolves(name, server) && after.resolve(now, name).isEmpty())
            .toList();
    if (!lost.isEmpty()) {
      doubt(
          new ServiceLink("", server, 0, List.of(client), Optional.empty()),
          client.name() + " can no longer resolve " + Prose.list(lost),
          "calls from %s to %s, which no setting shows".formatted(client.name(), server.name()));
    }
  }

  /** Stores and proxies have known roles, and so have two services of which one names the other. */
  private boolean mayCallUnnamed(ServiceView client, ServiceView server) {
    return !DataImage.isStore(client.program())
        && !before.isProxy(client)
        && !before.isProxy(server)
        && !before.serversOf(client).contains(server.name())
        && !before.serversOf(server).contains(client.name());
  }

  private void doubt(ServiceLink link, String text, String doubt) {
    report(link, Harm.Reason.of(text).dependingOn(Optional.of(doubt)));
  }

  private void report(ServiceLink link, Harm.Reason reason) {
    ServiceView server = link.server();
    if (!after.services().containsKey(server.name())
        || server.state().assumptions().rulesOut(reason.doubt())) {
      return;
    }
    // A proxy that has lost all its tasks is a harm of its own.
    var stopped = new HashSet<Harm.Subject>();
    link.clients().stream()
        .filter(client -> !after.services().containsKey(client.name()))
        .forEach(client -> stopped.add(client.subject()));
    seen.add(new Observation.Route(server.subject(), stopped, false, 0, List.of(reason)));
  }
}
