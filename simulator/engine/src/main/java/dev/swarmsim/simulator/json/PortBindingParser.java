package dev.swarmsim.simulator.json;

import dev.swarmsim.scheduler.model.PortConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses the port bindings of a container: {@code {"80/tcp": [{"HostPort": "8080"}]}}. */
final class PortBindingParser {
  private static final int LAST_PORT = 65_535;
  private static final Pattern PORT = Pattern.compile("([0-9]{1,5})(?:/(tcp|udp|sctp))?");
  private static final Pattern PUBLISHED = Pattern.compile("(?:([0-9]{1,5})(?:-[0-9]{1,5})?)?");

  private PortBindingParser() {}

  static List<PortConfig> read(JsonFields config, JsonFields host) {
    var ports = new ArrayList<PortConfig>();
    host.tree("PortBindings")
        .forEach(
            (port, bindings) -> {
              List<?> all = bindings instanceof List<?> given ? given : List.of();
              List<?> requested = all.isEmpty() ? List.of(Map.of()) : all;
              requested.forEach(binding -> ports.add(port(port, hostPort(binding))));
            });
    if (host.flag("PublishAllPorts").orElse(false)) {
      for (String port : config.tree("ExposedPorts").keySet()) {
        PortConfig exposed = port(port, "");
        if (ports.stream().noneMatch(known -> known.getTargetPort() == exposed.getTargetPort())) {
          ports.add(exposed);
        }
      }
    }
    return ports;
  }

  /** Returns the valid entries of {@code ExposedPorts} in a container's {@code Config}. */
  static List<PortConfig> exposed(Map<String, Object> config) {
    if (!(config.get("ExposedPorts") instanceof Map<?, ?> ports)) {
      return List.of();
    }
    return ports.keySet().stream()
        .map(key -> PORT.matcher(key.toString()))
        .filter(key -> key.matches() && number(key) <= LAST_PORT)
        .map(key -> port(key.group(), ""))
        .toList();
  }

  private static String hostPort(Object binding) {
    Object port = binding instanceof Map<?, ?> map ? map.get("HostPort") : null;
    return port == null ? "" : String.valueOf(port);
  }

  private static PortConfig port(String text, String published) {
    Matcher port = PORT.matcher(text);
    if (!port.matches() || number(port) > LAST_PORT) {
      throw new JsonException("invalid port specification: \"%s\"".formatted(text));
    }
    Matcher host = PUBLISHED.matcher(published);
    if (!host.matches() || number(host) > LAST_PORT) {
      throw new JsonException("invalid port specification: \"%s\"".formatted(published));
    }
    String protocol = port.group(2) == null ? "tcp" : port.group(2);
    return PortConfig.newBuilder()
        .setTargetPort(number(port))
        .setPublishedPort(number(host))
        .setProtocol(PortConfig.Protocol.valueOf(protocol.toUpperCase(Locale.ROOT)))
        .setPublishMode(PortConfig.PublishMode.HOST)
        .build();
  }

  /** Returns the first group as a number; 0 if it is absent. */
  private static int number(Matcher read) {
    return read.group(1) == null ? 0 : Integer.parseInt(read.group(1));
  }
}
