package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.local.ContainerServers;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.container.tool.HttpCall;
import dev.swarmsim.simulator.container.tool.HttpReply;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The names, pings and connections of one container. One that belongs to no pod uses its node's
 * network.
 *
 * @param podUid empty for no pod
 * @param assumed present for a probe; receives a description of each server that it assumes
 */
record PodTraffic(PodHost host, String podUid, String hostsFile, Optional<Consumer<String>> assumed)
    implements ContainerNetwork {
  private static final Pattern PRIVATE =
      Pattern.compile("(0|10|127|192\\.168|198\\.1[89]|172\\.(1[6-9]|2[0-9]|3[01]))\\..*");

  private Optional<PodHost.Sandbox> sandbox() {
    return host.sandbox(podUid);
  }

  @Override
  public boolean isExternal(String name) {
    if (Addresses.isValid(name)) {
      return !PRIVATE.matcher(name).matches() && !host.routes().isServiceAddress(name);
    }
    // "web.shop" is a service that does not exist, and "example.com" is on the internet.
    return name.matches(".*\\.(com|org|net|io|dev|edu|gov|info|[a-z]{2})\\.?")
        && resolve(name).isEmpty();
  }

  @Override
  public List<String> lookUp(String name) {
    if (sandbox()
        .filter(PodHost.Sandbox::hasOwnAddress)
        .filter(own -> !host.routes().policies().allowsNames(own.pod()))
        .isPresent()) {
      return List.of();
    }
    List<String> inCluster =
        sandbox()
            .map(PodHost.Sandbox::pod)
            .filter(PodTraffic::usesClusterNames)
            .map(pod -> host.routes().lookUp(name, pod.namespace()))
            .orElse(List.of());
    return inCluster.isEmpty()
        ? host.network().machine(name).map(PodHost::address).stream().toList()
        : inCluster;
  }

  static boolean usesClusterNames(Tree pod) {
    String policy = pod.text("spec.dnsPolicy");
    return policy.equals("ClusterFirstWithHostNet")
        || (policy.equals("ClusterFirst") && !pod.flag("spec.hostNetwork"));
  }

  @Override
  public List<String> resolve(String name) {
    List<String> fixed =
        Addresses.isValid(name)
            ? List.of(name)
            : hostsFile
                .lines()
                .map(line -> List.of(line.split("\\s+", -1)))
                .filter(words -> words.stream().skip(1).anyMatch(name::equalsIgnoreCase))
                .map(List::getFirst)
                .filter(Addresses::isValid)
                .toList();
    return fixed.isEmpty() ? lookUp(name) : fixed;
  }

  private String ownAddress() {
    return sandbox().map(PodHost.Sandbox::address).orElse(host.address());
  }

  private String target(String address) {
    return address.startsWith("127.") || address.equals("0.0.0.0") ? ownAddress() : address;
  }

  @Override
  public OptionalLong pingNanos(String address) {
    return pingNanos(address, 0);
  }

  /** A service's address is only a rule for its ports, so it responds to no ping. */
  @Override
  public OptionalLong pingNanos(String address, int dataBytes) {
    return host.network().ping(host, target(address), dataBytes).stream()
        .mapToLong(to -> host.network().roundTripNanos(host.name(), to.name()))
        .findFirst();
  }

  private Optional<HttpReply> exchange(String address, Route.Open open, HttpCall call) {
    Optional<HttpReply> reply = host.network().exchange(host, target(address), open, call);
    if (!call.target().equals("/") && reply.filter(one -> one.status() == 200).isPresent()) {
      assumed.ifPresent(receiver -> receiver.accept("the response to " + call.target()));
    }
    return reply;
  }

  @Override
  public ContainerNetwork assuming(Consumer<String> receiver) {
    return new PodTraffic(host, podUid, hostsFile, Optional.of(receiver));
  }

  @Override
  public ContainerNetwork.Attempt connect(String address, int port) {
    return switch (host.network().route(host, ownAddress(), target(address), port)) {
      case Route.Open open -> {
        if (!ContainerServers.hasKnownFrontPage(open)) {
          assumed.ifPresent(receiver -> receiver.accept("a server on port " + port));
        }
        yield ContainerServers.accept(
            open,
            host.network().roundTripNanos(host.name(), open.node()),
            call -> exchange(address, open, call));
      }
      case Route.Closed closed -> {
        Optional<PodHost.Sandbox> pod =
            target(address).equals(ownAddress()) ? sandbox() : host.network().pod(address);
        if (assumed.isEmpty() || pod.filter(one -> one.mayListen(port)).isEmpty()) {
          yield new ContainerNetwork.Reset();
        }
        assumed.get().accept("a server on port " + port);
        yield ContainerNetwork.Accepted.assumed(0);
      }
      case Route.Silent silent -> new ContainerNetwork.Dropped();
      case Route.UnknownHost unknown -> new ContainerNetwork.Dropped();
    };
  }
}
