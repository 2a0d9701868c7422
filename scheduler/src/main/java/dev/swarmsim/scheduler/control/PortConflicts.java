package dev.swarmsim.scheduler.control;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.PortConfig.PublishMode;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Detects port conflicts between services. An ingress port belongs to one service in the swarm and
 * also conflicts with host-mode ports. Services may share a host-mode port, because the scheduler
 * puts their tasks on different nodes. Ports of different protocols never conflict.
 */
final class PortConflicts {
  private PortConflicts() {}

  /** Returns the identity of a published port: number and protocol. */
  static String key(PortConfig port) {
    return port.getPublishedPort() + "/" + port.getProtocol();
  }

  /** Rejects a spec with a port that another service has requested or been allocated. */
  static void check(StoreView view, ServiceSpec spec, String ownId) {
    List<PortConfig> requested =
        spec.getEndpoint().getPortsList().stream()
            .filter(port -> port.getPublishedPort() != 0)
            .toList();
    if (requested.isEmpty()) {
      return;
    }
    for (Service other : view.all(ObjectKind.SERVICE)) {
      if (!other.getId().equals(ownId)) {
        published(other).forEach(taken -> requireApart(requested, taken, other));
      }
    }
  }

  private static Stream<PortConfig> published(Service service) {
    return Stream.concat(
            service.getSpec().getEndpoint().getPortsList().stream(),
            service.getEndpoint().getPortsList().stream())
        .filter(port -> port.getPublishedPort() != 0);
  }

  private static void requireApart(List<PortConfig> requested, PortConfig taken, Service holder) {
    boolean takenByIngress = taken.getPublishMode() == PublishMode.INGRESS;
    for (PortConfig port : requested) {
      boolean requestedByIngress = port.getPublishMode() == PublishMode.INGRESS;
      if (key(port).equals(key(taken)) && (takenByIngress || requestedByIngress)) {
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
}
