package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.simulator.engine.json.ContainerSettings;
import java.util.Map;
import java.util.Optional;

/** The errors of the log drivers that connect to their server before a container starts. */
public final class CollectorErrors {
  private CollectorErrors() {}

  /**
   * Returns the error if the server rejects the connection; empty if the driver does not wait for
   * one.
   */
  public static Optional<String> whenRejected(ContainerSettings settings) {
    Map<String, String> options = settings.logOptions();
    String address = options.getOrDefault(settings.logDriver() + "-address", "");
    return switch (settings.logDriver()) {
      case "fluentd" ->
          isSet(options, "fluentd-async", false) || isSet(options, "fluentd-async-connect", false)
              ? Optional.empty()
              : Optional.of(dial(address, 24_224));
      case "syslog" ->
          address.startsWith("tcp") ? Optional.of(dial(address, 514)) : Optional.empty();
      case "gelf" ->
          address.startsWith("tcp")
              ? Optional.of(
                  "gelf: cannot connect to GELF endpoint: %s %s"
                      .formatted(hostAndPort(address), dial(address, 0)))
              : Optional.empty();
      case "splunk" -> {
        String url = options.getOrDefault("splunk-url", "").replaceFirst("/$", "");
        yield isSet(options, "splunk-verify-connection", true)
            ? Optional.of(
                "Options \"%s/services/collector/event/1.0\": %s"
                    .formatted(url, dial(url, url.startsWith("https") ? 443 : 80)))
            : Optional.empty();
      }
      default -> Optional.empty();
    };
  }

  private static boolean isSet(Map<String, String> options, String flag, boolean usual) {
    String value = options.getOrDefault(flag, "");
    return GoValues.isBool(value) ? GoValues.bool(value) : usual;
  }

  private static String hostAndPort(String address) {
    return address.replaceFirst("^[a-z+]+://", "").replaceFirst("/.*", "");
  }

  private static String dial(String address, int usualPort) {
    if (address.startsWith("unix://")) {
      return "dial unix %s: connect: connection refused"
          .formatted(address.substring("unix://".length()));
    }
    String peer = hostAndPort(address).replaceFirst("^(localhost)?(?=:|$)", "127.0.0.1");
    return "dial tcp %s: connect: connection refused"
        .formatted(peer.matches(".*:[0-9]+") ? peer : peer + ":" + usualPort);
  }
}
