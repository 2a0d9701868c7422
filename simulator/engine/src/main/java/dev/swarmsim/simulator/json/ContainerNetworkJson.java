package dev.swarmsim.simulator.json;

import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** JSON of a container's networks and published ports. */
final class ContainerNetworkJson {
  private static final int SHORT_ID = 12;

  private ContainerNetworkJson() {}

  /**
   * Returns {@code NetworkSettings}. The bridge address is repeated at the top level for old
   * clients.
   */
  static Map<String, Object> settings(Container container) {
    Map<String, Object> networks = networks(container);
    Map<?, ?> bridge = networks.get("bridge") instanceof Map<?, ?> map ? map : Map.of();
    return new JsonObject()
        .put("Bridge", "")
        .put("SandboxID", container.state().alive() ? container.id() : "")
        .put("HairpinMode", false)
        .put("LinkLocalIPv6Address", "")
        .put("LinkLocalIPv6PrefixLen", 0)
        .put("Ports", container.state().alive() ? bindings(container) : Map.of())
        .put("SandboxKey", container.state().alive() ? sandbox(container) : "")
        .put("SecondaryIPAddresses", null)
        .put("SecondaryIPv6Addresses", null)
        .put("EndpointID", text(bridge, "EndpointID"))
        .put("Gateway", text(bridge, "Gateway"))
        .put("GlobalIPv6Address", "")
        .put("GlobalIPv6PrefixLen", 0)
        .put("IPAddress", text(bridge, "IPAddress"))
        .put("IPPrefixLen", bridge.isEmpty() ? 0 : bridge.get("IPPrefixLen"))
        .put("IPv6Gateway", "")
        .put("MacAddress", text(bridge, "MacAddress"))
        .put("Networks", networks)
        .build();
  }

  private static String sandbox(Container container) {
    return "/var/run/docker/netns/" + container.id().substring(0, SHORT_ID);
  }

  private static Object text(Map<?, ?> endpoint, String key) {
    return endpoint.isEmpty() ? "" : endpoint.get(key);
  }

  private static Map<String, Object> bindings(Container container) {
    Map<String, Object> bindings = new LinkedHashMap<>();
    if (container.own().map(own -> own.config().get("ExposedPorts")).orElse(null)
        instanceof Map<?, ?> exposed) {
      exposed.keySet().forEach(port -> bindings.put(String.valueOf(port), null));
    }
    for (PortConfig port : container.hostPorts()) {
      String published = Integer.toString(port.getPublishedPort());
      bindings.put(
          "%s/%s"
              .formatted(
                  Integer.toString(port.getTargetPort()),
                  port.getProtocol().name().toLowerCase(Locale.ROOT)),
          List.of(
              new JsonObject().put("HostIp", "0.0.0.0").put("HostPort", published).build(),
              new JsonObject().put("HostIp", "::").put("HostPort", published).build()));
    }
    return bindings;
  }

  static List<Object> ports(Container container, List<PortConfig> unpublished) {
    List<Object> ports = new ArrayList<>();
    for (PortConfig port : unpublished) {
      ports.add(
          new JsonObject()
              .put("PrivatePort", port.getTargetPort())
              .put("Type", port.getProtocol().name().toLowerCase(Locale.ROOT))
              .build());
    }
    for (PortConfig port : container.hostPorts()) {
      for (String address : new String[] {"0.0.0.0", "::"}) {
        ports.add(
            new JsonObject()
                .put("IP", address)
                .put("PrivatePort", port.getTargetPort())
                .put("PublicPort", port.getPublishedPort())
                .put("Type", port.getProtocol().name().toLowerCase(Locale.ROOT))
                .build());
      }
    }
    return ports;
  }

  static Map<String, Object> networks(Container container) {
    Map<String, Object> networks = new LinkedHashMap<>();
    for (NetworkAttachment attachment : container.task().getNetworksList()) {
      String name = attachment.getNetwork().getSpec().getAnnotations().getName();
      networks.put(name, endpoint(container, attachment));
    }
    return networks;
  }

  private static Map<String, Object> endpoint(Container container, NetworkAttachment attachment) {
    String[] address =
        attachment.getAddressesCount() == 0 || !attachment.getAddresses(0).contains("/")
            ? new String[] {"", "0"}
            : attachment.getAddresses(0).split("/", 2);
    boolean runs = container.state().alive();
    boolean byEngine = container.isOwn() || isBridge(attachment);
    return new JsonObject()
        .put(
            "IPAMConfig",
            byEngine || address[0].isEmpty() ? null : Map.of("IPv4Address", address[0]))
        .put("Links", null)
        .put("Aliases", aliases(container, attachment))
        .put("NetworkID", attachment.getNetwork().getId())
        .put("EndpointID", runs ? endpointId(container, attachment) : "")
        .put("Gateway", byEngine && runs ? gateway(attachment) : "")
        .put("IPAddress", runs ? address[0] : "")
        .put("IPPrefixLen", runs ? Integer.parseInt(address[1]) : 0)
        .put("IPv6Gateway", "")
        .put("GlobalIPv6Address", "")
        .put("GlobalIPv6PrefixLen", 0)
        .put("MacAddress", runs && !address[0].isEmpty() ? macAddress(address[0]) : "")
        .put("DriverOpts", null)
        .build();
  }

  /** Returns whether this is the default bridge, which has no DNS names. */
  private static boolean isBridge(NetworkAttachment attachment) {
    return attachment.getNetwork().getSpec().getAnnotations().getName().equals("bridge");
  }

  /** Returns the same endpoint id as network inspect. */
  private static String endpointId(Container container, NetworkAttachment attachment) {
    String address = attachment.getAddressesCount() == 0 ? "" : attachment.getAddresses(0);
    return NodeNetworkJson.endpointId(container.id() + address);
  }

  private static List<String> aliases(Container container, NetworkAttachment attachment) {
    var aliases = new ArrayList<>(attachment.getAliasesList());
    boolean named = !container.isOwn() && !isBridge(attachment);
    if (container.state().alive() && (named || !aliases.isEmpty())) {
      aliases.add(container.id().substring(0, SHORT_ID));
    }
    return aliases.isEmpty() ? null : aliases;
  }

  /** Returns the gateway, which defaults to the first address of the subnet. */
  private static String gateway(NetworkAttachment attachment) {
    if (attachment.getNetwork().getIpam().getConfigsCount() == 0) {
      return "";
    }
    IpamConfig ipam = attachment.getNetwork().getIpam().getConfigs(0);
    String subnet = ipam.getSubnet().replaceFirst("/.*", "");
    int last = subnet.lastIndexOf('.') + 1;
    return !ipam.getGateway().isEmpty() || last == 0
        ? ipam.getGateway()
        : subnet.substring(0, last) + (Integer.parseInt(subnet.substring(last)) + 1);
  }

  /** Derives a MAC address from an IP address, as the overlay driver does. */
  private static String macAddress(String address) {
    var mac = new StringBuilder("02:42");
    for (String part : address.split("\\.", -1)) {
      mac.append(part.isEmpty() ? "" : ":%02x".formatted(Integer.parseInt(part)));
    }
    return mac.toString();
  }
}
