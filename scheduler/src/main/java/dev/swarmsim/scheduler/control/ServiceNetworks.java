package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.NetworkAttachmentConfig;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.List;

/** Resolves the network references of a service on create and update. */
final class ServiceNetworks {
  private ServiceNetworks() {}

  /**
   * Replaces network names with ids.
   *
   * @throws ControlException if a network is unknown or is the ingress network, or if an ingress
   *     port is published without an ingress network
   */
  static ServiceSpec resolve(StoreView view, ServiceSpec spec) {
    if (Networks.needsIngress(spec) && view.ingress().isEmpty()) {
      throw ControlException.precondition(
          "service needs ingress network, but no ingress network is present");
    }
    if (spec.getTask().getNetworksCount() == 0) {
      return spec;
    }
    ServiceSpec.Builder resolved = spec.toBuilder();
    for (NetworkAttachmentConfig.Builder requested :
        resolved.getTaskBuilder().getNetworksBuilderList()) {
      Network network = find(view, requested.getTarget());
      // SwarmKit does not check the deprecated top-level list.
      if (Networks.isIngress(network) && !spec.getTask().getNetworksFromService()) {
        throw ControlException.invalid(
            "Service cannot be explicitly attached to the ingress network \"%s\""
                .formatted(ObjectKind.NETWORK.name(network)));
      }
      requested.setTarget(network.getId());
    }
    return resolved.build();
  }

  private static Network find(StoreView view, String target) {
    return view.get(ObjectKind.NETWORK, target)
        .or(() -> view.named(ObjectKind.NETWORK, target))
        .orElseThrow(() -> ControlException.notFound("network " + target + " not found"));
  }

  /** Rejects an update that changes the deprecated top-level list but not that of the template. */
  static void checkDeprecatedList(ServiceSpec before, ServiceSpec after) {
    if (!topLevel(before).equals(topLevel(after)) && inTemplate(before).equals(inTemplate(after))) {
      throw new ControlException(
          ControlError.Code.UNIMPLEMENTED,
          "networks must be migrated to TaskSpec before being changed");
    }
  }

  private static List<NetworkAttachmentConfig> topLevel(ServiceSpec spec) {
    return spec.getTask().getNetworksFromService()
        ? spec.getTask().getNetworksList()
        : spec.getUnusedNetworksList();
  }

  private static List<NetworkAttachmentConfig> inTemplate(ServiceSpec spec) {
    return spec.getTask().getNetworksFromService() ? List.of() : spec.getTask().getNetworksList();
  }
}
