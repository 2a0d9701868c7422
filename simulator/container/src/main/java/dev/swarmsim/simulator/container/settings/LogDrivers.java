package dev.swarmsim.simulator.container.settings;

import dev.swarmsim.simulator.base.text.GoDuration;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.dockerd.LogAttributes;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.InstalledPlugin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The built-in log drivers and their options (moby, {@code daemon/logger}). dockerd checks the
 * names of options when it creates a container, and many values only when it starts it. The server
 * that a driver sends to is assumed to be reachable.
 */
final class LogDrivers {
  /** Options of every driver. */
  private static final String COMMON =
      "mode|max-buffer-size|cache-(disabled|max-file|max-size|compress)";

  private static final String ATTRIBUTES = "(labels|env)(-regex)?";
  private static final String TAGGED = ATTRIBUTES + "|tag|";
  private static final String UNKNOWN = "unknown log opt '%s' for %s log driver";
  private static final Pattern ADDRESS =
      Pattern.compile("(tcp|tcp\\+tls|udp|unix|unixgram)://(.*)");

  /**
   * A driver.
   *
   * @param names matches the names of its options
   * @param unknown the format of the error for another name, given that and the driver's name
   */
  private record Kind(
      String names, String unknown, Consumer<Options> onCreate, Consumer<Options> onStart) {}

  private record Options(SortedMap<String, String> all, HostSetup machine) {
    String get(String name) {
      return all.getOrDefault(name, "");
    }

    Optional<String> ifSet(String name) {
      return Optional.ofNullable(all.get(name));
    }

    Optional<String> ifAny(String name) {
      return ifSet(name).filter(value -> !value.isEmpty());
    }
  }

  private static final Map<String, Kind> KINDS =
      Map.of(
          "json-file",
          new Kind(TAGGED + "max-file|max-size|compress", UNKNOWN, _ -> {}, LogDrivers::jsonFile),
          "local",
          new Kind(
              "max-file|max-size|compress",
              "unknown log opt '%s' for log driver %s",
              _ -> {},
              options -> local(options, "")),
          "journald",
          new Kind(ATTRIBUTES + "|tag", UNKNOWN, _ -> {}, _ -> {}),
          "syslog",
          new Kind(
              TAGGED + "syslog-(address|facility|format|tls-(ca-cert|cert|key|skip-verify))",
              UNKNOWN,
              LogDrivers::syslog,
              _ -> {}),
          "gelf",
          new Kind(
              TAGGED
                  + "gelf-(address|compression-(level|type)|tcp-(max-reconnect|reconnect-delay))",
              "unknown log opt \"%s\" for %s log driver",
              LogDrivers::gelf,
              _ -> {}),
          "fluentd",
          new Kind(
              TAGGED
                  + "fluentd-(address|async(-connect)?|buffer-limit|max-retries|request-ack"
                  + "|retry-wait|sub-second-precision)",
              UNKNOWN,
              LogDrivers::fluentd,
              _ -> {}),
          "awslogs",
          new Kind(
              "tag|awslogs-(region|endpoint|group|stream|create-group|datetime-format"
                  + "|multiline-pattern|credentials-endpoint|force-flush-interval-seconds"
                  + "|max-buffered-events)",
              UNKNOWN,
              LogDrivers::awslogs,
              _ -> {}),
          "gcplogs",
          new Kind(
              ATTRIBUTES + "|gcp-(project|log-cmd|meta-(zone|name|id))",
              "\"%s\" is not a valid option for the %s driver",
              _ -> {},
              _ -> {}),
          "logentries",
          new Kind(".*", UNKNOWN, LogDrivers::logentries, _ -> {}),
          "splunk",
          new Kind(
              TAGGED
                  + "splunk-(url|token|source|sourcetype|index|capath|caname|insecureskipverify"
                  + "|format|verify-connection|gzip|gzip-level|index-acknowledgment)",
              UNKNOWN,
              _ -> {},
              LogDrivers::splunk));

  private LogDrivers() {}

  static void onCreate(ContainerSettings settings, HostSetup machine) {
    String driver = settings.logDriver();
    if (driver.equals("none")) {
      return;
    }
    var options = new Options(withoutHidden(settings.logOptions()), machine);
    common(options);
    Kind kind = KINDS.get(driver);
    if (kind == null) {
      if (!machine.hasPlugin(InstalledPlugin.Kind.LOG, driver)) {
        throw Errors.invalid(
            "error looking up logging plugin %s: plugin \"%1$s\" not found", driver);
      }
      return;
    }
    if (driver.equals("gelf")) {
      // Only this driver checks its address before the names.
      var _ = gelfProtocol(options);
    }
    for (String name : settings.logOptions().keySet()) {
      if (!name.matches(COMMON) && !name.matches(kind.names())) {
        throw Errors.invalid(kind.unknown(), name, driver);
      }
    }
    kind.onCreate().accept(options);
  }

  static void onStart(ContainerSettings settings, Container container, Image image) {
    String driver = settings.logDriver();
    Kind kind = KINDS.get(driver);
    if (kind == null) {
      return;
    }
    var options = new Options(withoutHidden(settings.logOptions()), HostSetup.STANDARD);
    try {
      kind.onStart().accept(options);
      var _ = LogAttributes.details(container, image);
      if (settings.keepsLog() && !driver.matches("json-file|local|journald")) {
        GoValues.wrapping(
            "error setting up local container log cache: error initializing local log cache driver",
            () -> local(options, "cache-"));
      }
    } catch (EngineException error) {
      throw Errors.unclassified("failed to initialize logging driver: %s", error.getMessage());
    }
  }

  /**
   * Removes the values that an import has hidden, which the real Engine has accepted. Those that
   * another option or the driver requires get a valid value instead.
   */
  private static SortedMap<String, String> withoutHidden(Map<String, String> options) {
    boolean tcp = options.keySet().stream().anyMatch(name -> name.startsWith("gelf-tcp-"));
    var known = new TreeMap<String, String>();
    options.forEach((name, value) -> {
      String valid =
          switch (name) {
            case "max-size", "max-file", "awslogs-group", "logentries-token", "splunk-token" -> "2";
            case "mode" -> "non-blocking";
            case "gelf-address" -> (tcp ? "tcp" : "udp") + "://localhost:1";
            case "splunk-url" -> "https://localhost";
            default -> "";
          };
      if (!HiddenValues.isHidden(value)) {
        known.put(name, value);
      } else if (!valid.isEmpty()) {
        known.put(name, valid);
      }
    });
    return known;
  }

  private static void common(Options options) {
    String mode = options.get("mode");
    if (!mode.isEmpty() && !mode.equals("blocking") && !mode.equals("non-blocking")) {
      throw Errors.invalid("logger: logging mode not supported: %s", mode);
    }
    if (options.ifSet("max-buffer-size").isPresent()) {
      if (!mode.equals("non-blocking")) {
        throw Errors.invalid(
            "logger: max-buffer-size option is only supported with 'mode=non-blocking'");
      }
      GoValues.wrapping(
          "error parsing option max-buffer-size",
          () -> GoValues.sizeBytes(options.get("max-buffer-size")));
    }
    String disabled = options.get("cache-disabled");
    if (!disabled.isEmpty() && !GoValues.isBool(disabled)) {
      throw Errors.invalid("invalid value for option cache-disabled: %s", disabled);
    }
  }

  private static void jsonFile(Options options) {
    if (options.ifSet("max-size").map(GoValues::sizeBytes).orElse(1L) <= 0) {
      throw Errors.invalid("max-size must be a positive number");
    }
    long files = options.ifSet("max-file").map(GoValues::integer).orElse(1L);
    if (files < 1) {
      throw Errors.invalid("max-file cannot be less than 1");
    }
    if (options.ifSet("compress").map(GoValues::bool).orElse(false)
        && (files == 1 || options.ifSet("max-size").isEmpty())) {
      throw Errors.invalid(
          "compress cannot be true when max-file is less than 2 or max-size is not set");
    }
  }

  /** Checks the driver {@code local}, which also keeps the cache of other drivers. */
  private static void local(Options options, String prefix) {
    options
        .ifSet(prefix + "max-size")
        .ifPresent(size ->
            GoValues.wrapping(
                "invalid value for max-size: " + size, () -> GoValues.sizeBytes(size)));
    String files = options.ifSet(prefix + "max-file").orElse("5");
    GoValues.wrapping("invalid value for max-file: " + files, () -> GoValues.integer(files));
    String compress = options.ifSet(prefix + "compress").orElse("true");
    GoValues.wrapping("error reading compress log option", () -> GoValues.bool(compress));
    if (GoValues.integer(files) < 0) {
      throw Errors.invalid("max file count cannot be less than 0");
    }
    if (GoValues.bool(compress) && GoValues.integer(files) <= 1) {
      throw Errors.invalid("compression cannot be enabled when max file count is 1");
    }
  }

  private static Matcher address(String option, String value) {
    Matcher address = ADDRESS.matcher(value);
    if (!address.matches()) {
      throw Errors.invalid("%s should be in form proto://address, got %s", option, value);
    }
    port(address);
    return address;
  }

  private static void port(Matcher address) {
    String port = address.group(2).replaceFirst("/.*", "").replaceFirst("^(\\[.*]|.*(?=:)|.*)", "");
    if (!port.matches("(:[0-9]*)?")) {
      throw Errors.invalid("parse \"%s\": invalid port \"%s\" after host", address.group(), port);
    }
  }

  private static void syslog(Options options) {
    if (options.ifAny("syslog-address").isPresent()) {
      Matcher address = address("syslog-address", options.get("syslog-address"));
      if (address.group(1).startsWith("unix")
          && !HostPaths.exists(options.machine(), address.group(2))) {
        throw Errors.invalid("stat %s: no such file or directory", address.group(2));
      }
    }
    String facility = options.get("syslog-facility");
    if (!facility.matches(
            "|kern|user|mail|daemon|auth|syslog|lpr|news|uucp|cron|authpriv|ftp|local[0-7]")
        && !GoValues.isInRange(facility, 0, 23)) {
      throw Errors.invalid("invalid syslog facility");
    }
    if (!options.get("syslog-format").matches("|rfc3164|rfc5424(micro)?")) {
      throw Errors.invalid("Invalid syslog format");
    }
  }

  private static String gelfProtocol(Options options) {
    String value =
        options
            .ifAny("gelf-address")
            .orElseThrow(() -> Errors.invalid("gelf-address is a required parameter"));
    Matcher address = address("gelf-address", value);
    if (!address.group(1).matches("udp|tcp")) {
      throw Errors.invalid("gelf: endpoint needs to be TCP or UDP");
    }
    if (!address.group(2).matches("[^/]*:[0-9]*(/.*)?")) {
      throw Errors.invalid("gelf: please provide gelf-address as proto://host:port");
    }
    return address.group(1);
  }

  private static void gelf(Options options) {
    boolean udp = gelfProtocol(options).equals("udp");
    options
        .all()
        .forEach((name, value) -> {
          if (name.startsWith("gelf-compression-")) {
            if (!udp) {
              throw Errors.invalid("compression is only supported on UDP");
            }
            if (name.endsWith("level")
                ? !GoValues.isInRange(value, -1, 9)
                : !value.matches("gzip|zlib|none")) {
              throw Errors.invalid(
                  "unknown value \"%s\" for log opt \"%s\" for gelf log driver", value, name);
            }
          } else if (name.startsWith("gelf-tcp-") && udp) {
            throw Errors.invalid("\"%s\" is only valid for TCP", name);
          } else if (name.startsWith("gelf-tcp-")
              && !GoValues.isInRange(value, 0, Long.MAX_VALUE)) {
            throw Errors.invalid("\"%s\" must be a positive integer", name);
          }
        });
  }

  private static void fluentd(Options options) {
    String address = options.get("fluentd-address");
    Matcher url = ADDRESS.matcher(address);
    GoValues.wrapping(
        "invalid fluentd-address " + address,
        () -> {
          if (url.matches()) {
            port(url);
          } else if (address.matches("[^\\[].*:.*:.*")) {
            throw Errors.invalid("address %s: too many colons in address", address);
          } else if (address.contains(":") && !address.endsWith("]")) {
            GoValues.integer(address.substring(address.lastIndexOf(':') + 1));
          }
        });
    options.ifAny("fluentd-buffer-limit").ifPresent(GoValues::sizeBytes);
    String wait = options.get("fluentd-retry-wait");
    if (!wait.isEmpty() && GoDuration.parse(wait).isEmpty()) {
      throw Errors.invalid(
          "time: %s duration \"%s\"",
          GoValues.isInteger(wait) ? "missing unit in" : "invalid", wait);
    }
    if (!options.get("fluentd-max-retries").matches("[0-9]*")) {
      throw Errors.invalid(
          "strconv.ParseUint: parsing \"%s\": invalid syntax", options.get("fluentd-max-retries"));
    }
    if (options.ifAny("fluentd-async").isPresent()
        && options.ifAny("fluentd-async-connect").isPresent()) {
      throw Errors.invalid(
          "conflicting options: cannot specify both 'fluentd-async' and 'fluentd-async-connect");
    }
    Stream.of("async", "async-connect", "sub-second-precision", "request-ack")
        .forEach(flag -> options.ifAny("fluentd-" + flag).ifPresent(GoValues::bool));
  }

  private static void awslogs(Options options) {
    if (options.ifAny("awslogs-group").isEmpty()) {
      throw Errors.invalid("must specify a value for log opt 'awslogs-group'");
    }
    GoValues.wrapping(
        "must specify valid value for log opt 'awslogs-create-group'",
        () -> options.ifAny("awslogs-create-group").ifPresent(GoValues::bool));
    for (String name :
        List.of("awslogs-force-flush-interval-seconds", "awslogs-max-buffered-events")) {
      if (!GoValues.isInRange(options.ifAny(name).orElse("1"), 1, Long.MAX_VALUE)) {
        throw Errors.invalid(
            "must specify a positive integer for log opt '%s': %s", name, options.get(name));
      }
    }
    if (options.ifSet("awslogs-datetime-format").isPresent()
        && options.ifSet("awslogs-multiline-pattern").isPresent()) {
      throw Errors.invalid(
          "you cannot configure log opt 'awslogs-datetime-format' and 'awslogs-multiline-pattern'"
              + " at the same time");
    }
  }

  private static void logentries(Options options) {
    if (options.ifAny("logentries-token").isEmpty()) {
      throw Errors.invalid("Missing logentries token");
    }
  }

  private static void splunk(Options options) {
    String url =
        options
            .ifSet("splunk-url")
            .orElseThrow(() -> Errors.invalid("splunk: splunk-url is expected"));
    if (!url.matches("https?://[^/?#]*/?")) {
      throw Errors.invalid("splunk: expected format scheme://dns_name_or_ip:port for splunk-url");
    }
    if (options.ifSet("splunk-token").isEmpty()) {
      throw Errors.invalid("splunk: splunk-token is expected");
    }
    Stream.of("insecureskipverify", "gzip", "index-acknowledgment", "verify-connection")
        .forEach(flag -> options.ifSet("splunk-" + flag).ifPresent(GoValues::bool));
    String level = options.ifSet("splunk-gzip-level").orElse("-1");
    if (GoValues.integer(level) < -1 || GoValues.integer(level) > 9) {
      throw Errors.invalid(
          "not supported level '%s' for splunk-gzip-level (supported values between -1 and 9)",
          level);
    }
    String format = options.ifSet("splunk-format").orElse("inline");
    if (!format.matches("inline|json|raw")) {
      throw Errors.invalid(
          "Unknown format specified %s, supported formats are inline, json and raw", format);
    }
  }
}
