package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.allocator.Cidr;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.IpamOptions;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.NetworkRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The daemon's checks of a new network, in its order and with its messages (moby,
 * daemon/network.go; libnetwork, {@code NewNetwork} and drivers/bridge). Each throws an {@link
 * EngineException}.
 */
public final class NetworkRules {
  private static final String BRIDGE = "com.docker.network.bridge.";
  private static final String MTU = "com.docker.network.driver.mtu";
  private static final Set<String> BOOLEAN_OPTIONS =
      Set.of(
          BRIDGE + "enable_icc",
          BRIDGE + "enable_ip_masquerade",
          BRIDGE + "inhibit_ipv4",
          BRIDGE + "default_bridge",
          "com.docker.network.enable_ipv6");
  private static final Set<String> ADDRESS_OPTIONS =
      Set.of(BRIDGE + "host_binding_ipv4", "com.docker.network.host_ipv4");
  private static final Pattern GO_BOOLEAN =
      Pattern.compile("[01tTfF]|true|TRUE|True|false|FALSE|False");
  private static final Pattern GO_INTEGER = Pattern.compile("[-+]?[0-9]+");

  private NetworkRules() {}

  /** Checks what does not depend on the driver. */
  public static void checkRequest(NetworkRequest request) {
    NetworkSpec spec = request.spec();
    for (IpamConfig config : spec.getIpam().getConfigsList()) {
      if (Cidr.parse(config.getSubnet()).isEmpty()) {
        throw new EngineException(
            500, "Invalid subnet %1$s : invalid CIDR address: %1$s".formatted(config.getSubnet()));
      }
    }
    if (request.name().isBlank()) {
      throw new EngineException(500, "invalid name: " + request.name());
    }
    forbidIf(
        spec.getConfigOnly()
            && (spec.getIngress()
                || spec.getInternal()
                || spec.getAttachable()
                || !request.scope().isEmpty()),
        "configuration network can only contain network specific fields. Network operator fields"
            + " like [ ingress | internal | attachable | scope ] are not supported.");
    if (!spec.getConfigFrom().isEmpty()) {
      checkConfigFrom(spec);
    }
  }

  private static void checkConfigFrom(NetworkSpec spec) {
    forbidIf(
        spec.getConfigOnly(),
        "a configuration network cannot depend on another configuration network");
    IpamOptions ipam = spec.getIpam();
    forbidIf(
        !List.of("", "default").contains(ipam.getDriver().getName())
            || ipam.getDriver().getOptionsCount() > 0
            || ipam.getConfigsCount() > 0
            || spec.getIpv6()
            || spec.getAnnotations().getLabelsCount() > 0,
        "user specified configurations are not supported if the network depends on a configuration"
            + " network");
    forbidIf(
        spec.getDriver().getOptionsCount() > 0,
        "network driver options are not supported if the network depends on a configuration"
            + " network");
  }

  /**
   * Checks the scope against the driver's.
   *
   * @param global whether the driver's networks span nodes
   */
  public static void checkScope(NetworkRequest request, boolean global) {
    forbidIf(
        global && request.scope().equals("local"),
        "cannot downgrade network scope for " + request.driver() + " networks");
    forbidIf(
        !global && request.spec().getIngress(), "Ingress network can only be global scope network");
  }

  /** Checks what the driver of a local network checks, once the subnets are allocated. */
  static void checkDriver(String driver, Map<String, String> options, List<IpamConfig> subnets) {
    forbidIf(
        driver.equals("host") || driver.equals("null"),
        "only one instance of \"" + driver + "\" network is allowed");
    if (driver.equals("bridge")) {
      new TreeMap<>(options).forEach(NetworkRules::checkBridgeOption);
      if (options.getOrDefault(MTU, "").startsWith("-")) {
        throw new EngineException(500, "invalid MTU number: " + options.get(MTU));
      }
      long ipv6 = subnets.stream().filter(config -> config.getSubnet().contains(":")).count();
      forbidIf(
          ipv6 > 1 || subnets.size() - ipv6 > 1, "bridge driver doesn't support multiple subnets");
    }
  }

  private static void checkBridgeOption(String key, String value) {
    String problem = "";
    if (key.equals(MTU) && !GO_INTEGER.matcher(value).matches()) {
      problem = "strconv.Atoi: parsing \"" + value + "\": invalid syntax";
    } else if (BOOLEAN_OPTIONS.contains(key) && !GO_BOOLEAN.matcher(value).matches()) {
      problem = "strconv.ParseBool: parsing \"" + value + "\": invalid syntax";
    } else if (ADDRESS_OPTIONS.contains(key) && Cidr.address(value).isEmpty()) {
      problem = "nil ip";
    }
    if (!problem.isEmpty()) {
      throw new EngineException(
          500, "failed to parse %s value: %s (%s)".formatted(key, value, problem));
    }
  }

  private static void forbidIf(boolean forbidden, String message) {
    if (forbidden) {
      throw new EngineException(403, message);
    }
  }
}
