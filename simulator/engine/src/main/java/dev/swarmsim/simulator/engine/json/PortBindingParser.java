package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.engine.IpLiterals;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the port bindings of a container: {@code {"80/tcp": [{"HostPort": "8080"}]}}. Invalid ones
 * are rejected later, when the container is created or started.
 */
final class PortBindingParser {
  private static final int LAST_PORT = 65_535;
  private static final Pattern PORT = Pattern.compile("([0-9]{1,5})(?:/((?i)tcp|udp|sctp)?)?");
  private static final Pattern PUBLISHED = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?(/.*)?");

  private PortBindingParser() {}

  /** Returns the requested host ports. As in Docker, only an exposed port is published. */
  static List<PortConfig> read(ContainerSettings settings) {
    var ports = new ArrayList<PortConfig>();
    for (String key : settings.config().map("ExposedPorts").keySet()) {
      port(key)
          .ifPresent(port -> {
            List<JsonView> bindings = settings.host().object("PortBindings").objects(key);
            bindings.forEach(binding -> ports.add(bound(port, binding)));
            if (bindings.isEmpty() && settings.host().flag("PublishAllPorts")) {
              ports.add(port);
            }
          });
    }
    return ports;
  }

  /** Returns the container's side of a port, such as {@code 80/tcp}. */
  static String key(PortConfig port) {
    return Integer.toUnsignedString(port.getTargetPort())
        + "/"
        + port.getProtocol().name().toLowerCase(Locale.ROOT);
  }

  /** As in Docker, a malformed address means all addresses. */
  private static PortConfig bound(PortConfig port, JsonView binding) {
    PortConfig.Builder bound = port.toBuilder();
    if (IpLiterals.isIp(binding.text("HostIp"))) {
      bound.setHostIp(binding.text("HostIp"));
    }
    Matcher host = PUBLISHED.matcher(binding.text("HostPort"));
    if (host.matches()) {
      bound.setPublishedPort(Integer.parseInt(host.group(1)));
      bound.setLastPublishedPort(host.group(2) == null ? 0 : Integer.parseInt(host.group(2)));
    }
    return bound.build();
  }

  static Optional<PortConfig> port(String text) {
    Matcher port = PORT.matcher(text);
    if (!port.matches() || Integer.parseInt(port.group(1)) > LAST_PORT) {
      return Optional.empty();
    }
    String protocol = port.group(2) == null ? "tcp" : port.group(2);
    return Optional.of(
        PortConfig.newBuilder()
            .setTargetPort(Integer.parseInt(port.group(1)))
            .setProtocol(PortConfig.Protocol.valueOf(protocol.toUpperCase(Locale.ROOT)))
            .setPublishMode(PortConfig.PublishMode.HOST)
            .build());
  }
}
