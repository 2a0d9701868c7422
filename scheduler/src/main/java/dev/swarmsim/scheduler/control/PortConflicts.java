package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.PortConfig.PublishMode;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.List;
import java.util.Locale;

/**
 * Detects port conflicts between services. An ingress port belongs to one service in the swarm and
 * also conflicts with host-mode ports. Services may share a host-mode port, because the scheduler
 * puts their tasks on different nodes. Ports of different protocols never conflict.
 */
final class PortConflicts {
  private PortConflicts() {}

  /** Rejects a spec with a port that another service has requested or been allocated. */
  static void check(StoreView view, ServiceSpec spec, String ownId) {
    List<PortConfig> requested =
        spec.getEndpoint().getPortsList().stream()
            .filter(port -> port.getPublishedPort() != 0)
            .toList();
    if (requested.isEmpty()) {
      return;
    }
    // Runs over all services, so it allocates nothing for each.
    for (Service other : view.all(ObjectKind.SERVICE)) {
      if (!other.getId().equals(ownId)) {
        requireApart(requested, other.getSpec().getEndpoint().getPortsList(), other);
        requireApart(requested, other.getEndpoint().getPortsList(), other);
      }
    }
  }

  private static void requireApart(
      List<PortConfig> requested, List<PortConfig> taken, Service holder) {
    for (int i = 0; i < taken.size(); i++) {
      for (int j = 0; j < requested.size(); j++) {
        requireApart(requested.get(j), taken.get(i), holder);
      }
    }
  }

  private static void requireApart(PortConfig port, PortConfig taken, Service holder) {
    boolean same =
        port.getPublishedPort() == taken.getPublishedPort()
            && port.getProtocol() == taken.getProtocol();
    boolean takenByIngress = taken.getPublishMode() == PublishMode.INGRESS;
    if (same && (takenByIngress || port.getPublishMode() == PublishMode.INGRESS)) {
      throw ControlException.invalid(
          String.format(
              Locale.ROOT,
              "port '%d' is already in use by service '%s' (%s) as %s port",
              taken.getPublishedPort(),
              ObjectKind.SERVICE.name(holder),
              holder.getId(),
              takenByIngress ? "an ingress" : "a host-published"));
    }
  }
}
