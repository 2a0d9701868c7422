package dev.swarmsim.simulator.swarm.explain;

import dev.swarmsim.scheduler.allocator.AllocationReason;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.run.reason.FactReason.Kind;
import dev.swarmsim.simulator.run.reason.UnitCause;
import java.util.List;
import java.util.stream.Collectors;

/** Names the network or port setting that keeps a task in the state "new". */
final class AllocationDiagnosis {
  private AllocationDiagnosis() {}

  static List<UnitCause> of(StoreView store, List<AllocationReason> reasons) {
    return reasons.stream().flatMap(reason -> of(store, reason).stream()).distinct().toList();
  }

  private static List<UnitCause> of(StoreView store, AllocationReason reason) {
    return switch (reason) {
      case AllocationReason.NotYet() -> List.of();
      case AllocationReason.ServiceWaits service -> of(store, service.reasons());
      case AllocationReason.NetworkMissing missing ->
          blocked(
              reason,
              "--network " + missing.networkId(),
              "update the service to use a network that exists");
      case AllocationReason.IngressMissing() ->
          blocked(
              reason,
              "--publish mode=ingress",
              "run docker network create --ingress --driver overlay ingress, or publish in host"
                  + " mode");
      case AllocationReason.NetworkWaits network ->
          blocked(
              reason,
              subnet(store, network.network()),
              "recreate the network with an unused --subnet, or remove another network");
      case AllocationReason.NoAddress full ->
          blocked(
              reason,
              subnet(store, full.network()),
              "recreate the network with a larger --subnet, or attach fewer tasks and services to"
                  + " it");
      case AllocationReason.AddressTaken taken ->
          blocked(
              reason, "--ip " + taken.address(), "request a free address of the subnet, or none");
      case AllocationReason.PortTaken taken ->
          blocked(
              reason,
              "--publish published=" + taken.port() + ",protocol=" + taken.protocol(),
              "publish another port, or release it in service " + taken.service());
      case AllocationReason.NoSuchPort invalid ->
          blocked(
              reason,
              "--publish published=" + Integer.toUnsignedString(invalid.port()),
              "publish a port from 1 to 65535");
      case AllocationReason.NoPort exhausted ->
          blocked(
              reason,
              "--publish without a published port",
              "choose a published port outside that range");
    };
  }

  private static List<UnitCause> blocked(AllocationReason reason, String setting, String remedy) {
    return List.of(
        new UnitCause(Kind.UNALLOCATED, "cannot be allocated: " + reason, setting, remedy));
  }

  private static String subnet(StoreView store, String name) {
    String subnets =
        store.all(ObjectKind.NETWORK).stream()
            .filter(network -> ObjectKind.NETWORK.name(network).equals(name))
            .map(network ->
                network.getIpam().getConfigsCount() > 0
                    ? network.getIpam()
                    : network.getSpec().getIpam())
            .flatMap(ipam -> ipam.getConfigsList().stream())
            .map(config -> "--subnet " + config.getSubnet())
            .collect(Collectors.joining(" "));
    return subnets.isEmpty()
        ? "network " + name + " has no --subnet, so it uses the swarm's --default-addr-pool"
        : subnets + " of network " + name;
  }
}
