package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.engine.NetworkInfo;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** JSON of a local or swarm network as seen by one node. */
public final class NodeNetworkJson {
  private NodeNetworkJson() {}

  /** Returns the summary used in lists, without containers. */
  public static Map<String, Object> listed(NetworkInfo info) {
    Map<String, Object> json = of(info);
    json.computeIfPresent("Containers", (_, _) -> Map.of());
    return json;
  }

  /** Returns the body of {@code GET /networks/ID}. */
  public static Map<String, Object> of(NetworkInfo info) {
    Network network = info.network();
    if (info.here().isEmpty()) {
      return NetworkJson.of(network);
    }
    NetworkInfo.Presence here = info.here().get();
    NetworkSpec spec = network.getSpec();
    var labels = new TreeMap<>(spec.getAnnotations().getLabelsMap());
    var options = new TreeMap<>(network.getDriverState().getOptionsMap());
    var json =
        new JsonObject()
            .put("Name", info.name())
            .put("Id", info.id())
            .put("Created", Rfc3339.text(here.createdAtNanos()))
            .put("Scope", info.scope())
            .put("Driver", info.driver())
            .put("EnableIPv6", spec.getIpv6())
            .put(
                "IPAM",
                NetworkJson.ipam(
                    network,
                    info.swarm() ? network.getIpam().getConfigsList() : asRequested(network)))
            .put("Internal", spec.getInternal())
            .put("Attachable", spec.getAttachable())
            .put("Ingress", spec.getIngress())
            .put("ConfigFrom", Map.of("Network", spec.getConfigFrom()))
            .put("ConfigOnly", spec.getConfigOnly())
            .put("Containers", containers(here))
            .put("Options", options)
            .put("Labels", labels);
    if (info.swarm()) {
      json.put("Peers", here.peers().stream().map(NodeNetworkJson::peer).toList());
      json.putIfAny("Services", services(here));
    }
    return json.build();
  }

  /**
   * Returns the subnets of a local network: as the request had them, IPv4 first, or else as chosen.
   */
  private static List<IpamConfig> asRequested(Network network) {
    Predicate<IpamConfig> ipv6 = config -> config.getSubnet().contains(":");
    List<IpamConfig> requested = network.getSpec().getIpam().getConfigsList();
    List<IpamConfig> withIpv4 =
        requested.stream().allMatch(ipv6) ? network.getIpam().getConfigsList() : requested;
    return Stream.concat(withIpv4.stream().filter(ipv6.negate()), requested.stream().filter(ipv6))
        .toList();
  }

  private static Map<String, Object> containers(NetworkInfo.Presence presence) {
    var containers = new TreeMap<String, Object>();
    for (NetworkInfo.Attachment attachment : presence.attachments()) {
      containers.put(
          attachment.key(),
          new JsonObject()
              .put("Name", attachment.name())
              .put("EndpointID", endpointId(attachment.key() + attachment.address()))
              .put("MacAddress", mac(attachment.address()))
              .put("IPv4Address", attachment.address())
              .put("IPv6Address", "")
              .build());
    }
    return containers;
  }

  /**
   * Derives a stable endpoint id of 64 hexadecimal digits.
   *
   * @param of a container's id and its address on the network, or another name of the endpoint
   */
  static String endpointId(String of) {
    var digits = new SplittableRandom(of.hashCode());
    return "%016x%016x%016x%016x"
        .formatted(digits.nextLong(), digits.nextLong(), digits.nextLong(), digits.nextLong());
  }

  /** Returns 02:42 followed by the IP address, as the overlay driver does. */
  static String mac(String address) {
    if (address.isEmpty()) {
      return "";
    }
    var mac = new StringBuilder("02:42");
    for (String part : address.split("/", 2)[0].split("\\.", -1)) {
      mac.append(String.format(Locale.ROOT, ":%02x", Integer.parseInt(part)));
    }
    return mac.toString();
  }

  private static Map<String, Object> peer(String hostname) {
    return new JsonObject()
        .put("Name", endpointId(hostname).substring(0, 12))
        .put("IP", hostname)
        .build();
  }

  private static Map<String, Object> services(NetworkInfo.Presence presence) {
    var services = new TreeMap<String, Object>();
    for (NetworkInfo.ServiceOnNetwork service : presence.services()) {
      services.put(
          service.name(),
          new JsonObject()
              .put("VIP", service.vip())
              .put("Ports", List.of())
              .put("LocalLBIndex", 256 + services.size())
              .put("Tasks", service.tasks().stream().map(NodeNetworkJson::backend).toList())
              .build());
    }
    return services;
  }

  private static Map<String, Object> backend(NetworkInfo.Backend task) {
    return new JsonObject()
        .put("Name", task.name())
        .put("EndpointID", endpointId(task.name() + task.address()))
        .put("EndpointIP", task.address())
        .put("Info", Map.of("Host IP", task.node()))
        .build();
  }
}
