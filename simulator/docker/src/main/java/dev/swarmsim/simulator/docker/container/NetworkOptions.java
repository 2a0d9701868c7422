package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.flag.ContainerValues;
import dev.swarmsim.simulator.docker.flag.EndpointOptions;
import dev.swarmsim.simulator.docker.flag.PortSpec;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.engine.json.ImageDocuments;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags of a standalone container for networks, ports and names. */
final class NetworkOptions {
  @Option(
      names = {"--network", "--net"},
      paramLabel = "NETWORK",
      description = "Network it is on (default bridge).")
  private List<String> networks = new ArrayList<>();

  @Option(
      names = {"--network-alias", "--net-alias"},
      paramLabel = "NAME",
      description = "Another name on its first network.")
  private List<String> aliases = new ArrayList<>();

  @Option(
      names = "--mac-address",
      paramLabel = "ADDRESS",
      description = "MAC address on its first network.")
  private String macAddress = "";

  @Option(names = "--expose", paramLabel = "PORT[-PORT][/PROTOCOL]", description = "Exposes ports.")
  private List<String> exposed = new ArrayList<>();

  @Option(
      names = {"-P", "--publish-all"},
      description = "Publishes all exposed ports on free ports of the host.")
  private boolean publishAllPorts;

  @Option(
      names = "--add-host",
      paramLabel = "NAME:ADDRESS",
      converter = ContainerValues.Host.class,
      description = "Line for /etc/hosts.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--dns",
      paramLabel = "ADDRESS",
      converter = ContainerValues.Address.class,
      description = "Name server.")
  private List<String> dns = new ArrayList<>();

  @Option(
      names = {"--dns-option", "--dns-opt"},
      paramLabel = "OPTION",
      description = "Resolver option.")
  private List<String> dnsOptions = new ArrayList<>();

  @Option(names = "--dns-search", paramLabel = "DOMAIN", description = "Search domain.")
  private List<String> dnsSearch = new ArrayList<>();

  @Option(
      names = {"-p", "--publish"},
      paramLabel = "[[ADDRESS:]HOST:]PORT",
      converter = PortSpec.OfContainer.class,
      description = "Port of the host that leads to one of its own.")
  private List<PortSpec.Ports> ports = new ArrayList<>();

  @Mixin private EndpointOptions endpoint;

  /** Adds the flags to a create request and to its {@code HostConfig}. */
  void addTo(JsonObject config, JsonObject host) {
    String mode = networks.isEmpty() ? "default" : networks.getFirst();
    boolean userDefined = !mode.matches("default|bridge|host|none|container:.*");
    Map<String, List<Object>> bindings = bindings();
    host.put("NetworkMode", mode)
        .put("PortBindings", bindings)
        .putIfAny("Links", endpoint.links())
        .putIfAny(
            "ExtraHosts",
            hosts.stream().map(line -> line.replaceFirst("(\\S*) (.*)", "$2:$1")).toList())
        .put("PublishAllPorts", publishAllPorts)
        .putIfAny("Dns", dns)
        .putIfAny("DnsOptions", dnsOptions)
        .putIfAny("DnsSearch", dnsSearch);
    Map<String, Object> first =
        endpoint.json(aliases).putIfAny("Links", userDefined ? endpoint.links() : null).build();
    Map<String, Object> endpoints = new LinkedHashMap<>();
    networks.forEach(network -> endpoints.put(network, Map.of()));
    endpoints.put(mode, first);
    config
        .put("MacAddress", macAddress)
        .put(
            "ExposedPorts",
            ImageDocuments.set(
                Stream.concat(
                        exposed.stream().flatMap(NetworkOptions::range), bindings.keySet().stream())
                    .toList()))
        .put("NetworkingConfig", Map.of("EndpointsConfig", endpoints));
  }

  private static Stream<String> range(String flag) {
    if (flag.contains(":")) {
      throw DockerException.refusal("invalid port format for --expose: " + flag);
    }
    try {
      return new PortSpec().convert(flag).list().stream().map(NetworkOptions::key);
    } catch (IllegalArgumentException malformed) {
      throw DockerException.refusal(
          "invalid range format for --expose: %s, error: %s"
              .formatted(flag, malformed.getMessage()));
    }
  }

  private static String key(PortConfig port) {
    return port.getTargetPort() + "/" + DisplayText.lower(port.getProtocol());
  }

  private Map<String, List<Object>> bindings() {
    Map<String, List<Object>> bindings = new LinkedHashMap<>();
    for (PortSpec.Ports given : ports) {
      for (PortConfig port : given.list()) {
        String published =
            (port.getPublishedPort() == 0 ? "" : Integer.toString(port.getPublishedPort()))
                + (port.getLastPublishedPort() == 0 ? "" : "-" + port.getLastPublishedPort());
        bindings
            .computeIfAbsent(key(port), _ -> new ArrayList<>())
            .add(Map.of("HostIp", port.getHostIp(), "HostPort", published));
      }
    }
    return bindings;
  }
}
