package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.allocator.Cidr;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.IpLiterals;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** JSON of a container's networks and published ports. */
final class ContainerNetworkJson {
  private static final int SHORT_ID = 12;

  private ContainerNetworkJson() {}

  /**
   * Returns {@code NetworkSettings}. The bridge address is repeated at the top level for old
   * clients.
   */
  static Map<String, Object> settings(Container container, List<PortConfig> unpublished) {
    Map<String, Object> networks = networks(container);
    boolean hasSandbox =
        container.wasStarted()
            && ContainerSettings.of(container).sharedWith("NetworkMode").isEmpty();
    Map<?, ?> bridge = networks.get("bridge") instanceof Map<?, ?> map ? map : Map.of();
    return new JsonObject()
        .put("Bridge", "")
        .put("SandboxID", hasSandbox ? container.id() : "")
        .put("HairpinMode", false)
        .put("LinkLocalIPv6Address", "")
        .put("LinkLocalIPv6PrefixLen", 0)
        .put("Ports", container.state().alive() ? bindings(container, unpublished) : Map.of())
        .put("SandboxKey", hasSandbox ? sandbox(container) : "")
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

  private static Map<String, Object> bindings(Container container, List<PortConfig> unpublished) {
    var bindings = new TreeMap<String, List<Object>>();
    unpublished.forEach(port -> bindings.put(PortBindingParser.key(port), null));
    for (PortConfig port : container.hostPorts()) {
      String published = Integer.toString(port.getPublishedPort());
      for (String address : Container.addressesOf(port)) {
        bindings
            .computeIfAbsent(PortBindingParser.key(port), _ -> new ArrayList<>())
            .add(new JsonObject().put("HostIp", address).put("HostPort", published).build());
      }
    }
    return new TreeMap<>(bindings);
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
      for (String address : Container.addressesOf(port)) {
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
      networks.put(name(attachment), endpoint(container, attachment));
    }
    return networks;
  }

  /** Returns the client's settings of an endpoint, and its addresses while the container runs. */
  private static Map<String, Object> endpoint(Container container, NetworkAttachment attachment) {
    Map<String, Object> json = settingsOf(container, attachment);
    if (container.state().alive()) {
      String[] address = address(attachment, false);
      String[] ipv6 = address(attachment, true);
      boolean routes =
          container.isOwn()
              ? !attachment.getNetwork().getDriverState().getName().equals(Networks.OVERLAY)
              : isBridge(attachment);
      json.put("EndpointID", endpointId(container, attachment));
      json.put("Gateway", routes ? gateway(attachment, address[0]) : "");
      json.put("IPAddress", address[0]);
      json.put("IPPrefixLen", Long.parseLong(address[1]));
      json.put("IPv6Gateway", routes ? gateway(attachment, ipv6[0]) : "");
      json.put("GlobalIPv6Address", ipv6[0]);
      json.put("GlobalIPv6PrefixLen", Long.parseLong(ipv6[1]));
      json.put("MacAddress", macAddress(container, attachment, address[0]));
    }
    return ContainerTypes.ENDPOINT.read(json);
  }

  private static Map<String, Object> settingsOf(Container container, NetworkAttachment attachment) {
    String address = address(attachment, false)[0];
    if (container.isOwn()) {
      Map<String, Object> settings =
          JsonView.of(container.own().orElseThrow().networks().get(name(attachment))).copy();
      if (container.state().alive()
          && attachment.getNetwork().getDriverState().getName().equals(Networks.OVERLAY)) {
        // The managers' choice is passed on as a request.
        settings.put("IPAMConfig", Map.of("IPv4Address", address));
      }
      return settings;
    }
    return new JsonObject()
        .putIfAny(
            "IPAMConfig",
            isBridge(attachment) || address.isEmpty() ? null : Map.of("IPv4Address", address))
        .put("Aliases", aliases(container, attachment))
        .put("NetworkID", attachment.getNetwork().getId())
        .putIfAny("DriverOpts", attachment.getDriverOptionsMap())
        .build();
  }

  /** Returns the address and its prefix length. */
  private static String[] address(NetworkAttachment attachment, boolean ipv6) {
    return attachment.getAddressesList().stream()
        .filter(address -> address.contains("/") && address.contains(":") == ipv6)
        .findFirst()
        .orElse("/0")
        .split("/", 2);
  }

  private static String name(NetworkAttachment attachment) {
    return attachment.getNetwork().getSpec().getAnnotations().getName();
  }

  /** Returns whether this is the default bridge, which has no DNS names. */
  private static boolean isBridge(NetworkAttachment attachment) {
    return name(attachment).equals("bridge");
  }

  /** Returns the same endpoint id as network inspect. */
  private static String endpointId(Container container, NetworkAttachment attachment) {
    String address = attachment.getAddressesCount() == 0 ? "" : attachment.getAddresses(0);
    return NodeNetworkJson.endpointId(container.id() + address);
  }

  private static List<String> aliases(Container container, NetworkAttachment attachment) {
    var aliases = new ArrayList<>(attachment.getAliasesList());
    if (container.state().alive() && !isBridge(attachment)) {
      aliases.add(container.id().substring(0, SHORT_ID));
    }
    return aliases.isEmpty() ? null : aliases;
  }

  /** Returns the gateway for an address, by default the first address of its subnet. */
  private static String gateway(NetworkAttachment attachment, String address) {
    for (IpamConfig config : attachment.getNetwork().getIpam().getConfigsList()) {
      Optional<Cidr> subnet = Cidr.parse(config.getSubnet());
      if (subnet.isPresent() && subnet.get().contains(address)) {
        return config.getGateway().isEmpty()
            ? subnet.get().firstHost(Cidr.parse(config.getRange()).orElse(subnet.get()))
            : config.getGateway().split("/", 2)[0];
      }
    }
    return "";
  }

  /** Returns the requested MAC address, or one that is derived from the IP address. */
  private static String macAddress(
      Container container, NetworkAttachment attachment, String address) {
    return container
        .own()
        .flatMap(
            plan -> IpLiterals.mac(ContainerSettings.macAddress(plan, attachment.getNetwork())))
        .orElseGet(() -> NodeNetworkJson.mac(address));
  }
}
