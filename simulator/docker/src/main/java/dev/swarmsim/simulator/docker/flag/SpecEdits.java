package dev.swarmsim.simulator.docker.flag;

import dev.swarmsim.scheduler.model.EndpointSpec;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.simulator.docker.command.DockerException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Edits of the lists in a spec, by docker's rules of adding and removing. */
public final class SpecEdits {
  private SpecEdits() {}

  /** Parses {@code key=value} labels; a bare key has an empty value. */
  public static SortedMap<String, String> labels(List<String> flags) {
    SortedMap<String, String> labels = new TreeMap<>();
    for (String flag : flags) {
      labels.put(key(flag), flag.contains("=") ? flag.substring(flag.indexOf('=') + 1) : "");
    }
    return labels;
  }

  /** Returns labels after adding and removing; what is both removed and added stays. */
  public static SortedMap<String, String> labels(
      Map<String, String> before, List<String> add, List<String> remove) {
    SortedMap<String, String> labels = new TreeMap<>(before);
    for (String key : remove) {
      labels.remove(key);
    }
    labels.putAll(labels(add));
    return labels;
  }

  /** Returns variables after removing and adding; sorted if something was added. */
  public static List<String> variables(List<String> before, List<String> add, List<String> remove) {
    List<String> kept = new ArrayList<>(before);
    kept.removeIf(variable -> remove.contains(key(variable)));
    if (add.isEmpty()) {
      return List.copyOf(kept);
    }
    SortedMap<String, String> byKey = new TreeMap<>();
    kept.forEach(variable -> byKey.put(key(variable), variable));
    add.forEach(variable -> byKey.put(key(variable), variable));
    return byKey.values().stream().sorted().toList();
  }

  /** Returns constraints after adding and removing, sorted. */
  public static List<String> constraints(
      List<String> before, List<String> add, List<String> remove) {
    List<String> all = new ArrayList<>(before);
    all.addAll(add);
    all.removeIf(remove::contains);
    return all.stream().sorted().toList();
  }

  /** Returns descriptors to spread over after adding and removing, in the order of preference. */
  public static List<String> spread(List<String> before, List<String> add, List<String> remove) {
    List<String> all = new ArrayList<>(before);
    all.removeIf(remove::contains);
    all.addAll(add);
    return all;
  }

  /**
   * Returns ports after adding and removing; one that is already there is not added twice.
   *
   * @param remove ports to remove, matched by target, protocol and mode
   */
  public static void ports(
      EndpointSpec.Builder endpoint, List<PortConfig> add, List<PortConfig> remove) {
    List<PortConfig> ports = new ArrayList<>(endpoint.getPortsList());
    ports.removeIf(port -> remove.stream().anyMatch(target -> sameTarget(port, target)));
    for (PortConfig port : add) {
      if (!ports.contains(port)) {
        ports.add(port);
      }
    }
    ports.sort(Comparator.comparing(SpecEdits::sortKey));
    endpoint.clearPorts().addAllPorts(ports);
  }

  private static boolean sameTarget(PortConfig a, PortConfig b) {
    return a.getTargetPort() == b.getTargetPort()
        && a.getProtocol() == b.getProtocol()
        && a.getPublishMode() == b.getPublishMode();
  }

  private static String sortKey(PortConfig port) {
    return "%s/%s/%s/%s"
        .formatted(
            port.getPublishedPort(),
            port.getTargetPort(),
            port.getProtocol(),
            port.getPublishMode());
  }

  /** Returns the variables of a new service: a later value replaces an earlier, different one. */
  public static List<String> lastValues(List<String> variables) {
    List<String> kept = new ArrayList<>();
    for (String variable : variables) {
      kept.removeIf(earlier -> key(earlier).equals(key(variable)) && !earlier.equals(variable));
      kept.add(variable);
    }
    return kept;
  }

  public static List<PortConfig> flatten(List<PortSpec.Ports> flags) {
    List<PortConfig> ports = new ArrayList<>();
    flags.forEach(flag -> ports.addAll(flag.list()));
    return ports;
  }

  private static String key(String flag) {
    return flag.split("=", 2)[0];
  }

  /**
   * Parses an endpoint mode.
   *
   * @throws DockerException if Docker knows no such mode
   */
  public static EndpointSpec.Mode endpointMode(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "vip" -> EndpointSpec.Mode.VIP;
      case "dnsrr" -> EndpointSpec.Mode.DNSRR;
      default -> throw DockerException.daemon("invalid resolution mode: \"" + text + "\"");
    };
  }
}
