package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.allocator.Cidr;
import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.IpamConfig;
import dev.swarmsim.scheduler.model.NetworkSpec;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.List;

/** Validates a network spec with SwarmKit's rules. */
final class NetworkSpecRules {
  private NetworkSpecRules() {}

  static void check(NetworkSpec spec) {
    if (spec.getIngress() && !Networks.driver(spec).equals(Networks.OVERLAY)) {
      throw new ControlException(
          ControlError.Code.UNIMPLEMENTED,
          "only overlay driver is currently supported for ingress network");
    }
    if (spec.getIngress() && spec.getAttachable()) {
      throw ControlException.invalid("ingress network cannot be attachable");
    }
    ServiceSpecRules.checkName(spec.getAnnotations().getName());
    if (spec.getAnnotations().containsLabels(Networks.PREDEFINED_LABEL)) {
      throw new ControlException(
          ControlError.Code.PERMISSION_DENIED,
          "label "
              + Networks.PREDEFINED_LABEL
              + " is for internally created predefined networks and cannot be applied by users");
    }
    if (spec.hasDriver() && spec.getDriver().getName().isEmpty()) {
      throw ControlException.invalid("driver name: if driver is specified name is required");
    }
    String ipam = spec.getIpam().getDriver().getName();
    if (!ipam.isEmpty() && !ipam.equalsIgnoreCase("default")) {
      throw ControlException.invalid("error during lookup of plugin " + ipam);
    }
    spec.getIpam().getConfigsList().forEach(NetworkSpecRules::check);
  }

  /** Requires a built-in driver, or a plugin on a manager; SwarmKit looks only on the leader. */
  static void checkDriver(StoreView view, NetworkSpec spec) {
    String driver = Networks.driver(spec);
    if (driver.equals("null")) {
      // Only daemons have this driver.
      throw ControlException.invalid("error during lookup of plugin null");
    }
    if (!Networks.isKnownDriver(driver)
        && view.all(ObjectKind.NODE).stream()
            .filter(node -> node.getRole() == NodeSpec.Role.MANAGER)
            .flatMap(node -> node.getDescription().getPluginsList().stream())
            .filter(plugin -> plugin.getType().equals("Network"))
            .noneMatch(plugin -> List.of(driver, driver + ":latest").contains(plugin.getName()))) {
      throw ControlException.invalid(
          "error during lookup of plugin " + driver + ": plugin not found");
    }
  }

  private static void check(IpamConfig config) {
    Cidr subnet =
        Cidr.parse(config.getSubnet())
            .orElseThrow(() ->
                ControlException.invalid(
                    "ipam configuration: invalid subnet " + config.getSubnet()));
    if (!config.getRange().isEmpty()) {
      if (Cidr.parse(config.getRange()).isEmpty()) {
        throw ControlException.invalid("ipam configuration: invalid range " + config.getRange());
      }
      // SwarmKit checks only the address that is written, not the end of the range.
      if (!subnet.contains(config.getRange().split("/", -1)[0])) {
        throw ControlException.invalid(
            "ipam configuration: subnet %s does not contain range %s"
                .formatted(config.getSubnet(), config.getRange()));
      }
    }
    if (!config.getGateway().isEmpty() && Cidr.address(config.getGateway()).isEmpty()) {
      throw ControlException.invalid("ipam configuration: invalid gateway " + config.getGateway());
    }
    if (!config.getGateway().isEmpty() && !subnet.contains(config.getGateway())) {
      throw ControlException.invalid(
          "ipam configuration: subnet %s does not contain gateway %s"
              .formatted(config.getSubnet(), config.getGateway()));
    }
  }
}
