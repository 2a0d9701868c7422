package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.node.PodNetwork;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.machine.fault.FilterInjector;
import dev.swarmsim.simulator.machine.net.ConnectionFilter;
import dev.swarmsim.simulator.machine.net.PacketFilters;
import dev.swarmsim.simulator.machine.net.PacketRule;
import dev.swarmsim.simulator.machine.net.SimAddress;
import dev.swarmsim.simulator.scenario.SiteFault;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Applies firewalls, MTUs and new addresses, and decides which connections they stop. */
final class PlaneNetworkFaults implements ConnectionFilter {
  /** {@code rafthttp}'s {@code ConnReadTimeout}, after which a member gives up a silent stream. */
  private static final long STREAM_TIMEOUT_NANOS = 5 * Times.SECOND;

  private final KubeSoftware cluster;
  private final Infrastructure infrastructure;
  private final PacketFilters filters;

  /** The machines that do not have the address with which they joined. */
  private final Set<String> moved = new TreeSet<>();

  PlaneNetworkFaults(KubeSoftware cluster, Infrastructure infrastructure) {
    this.cluster = cluster;
    this.infrastructure = infrastructure;
    this.filters = infrastructure.network().filters();
  }

  void firewall(SiteFault.Firewall fault, Injection injection) {
    new FilterInjector(infrastructure).firewall(fault, injection, this::exposedToFirewall);
    if (fault.port() == MessagePort.ETCD) {
      infrastructure.queue().after(STREAM_TIMEOUT_NANOS, this::endSilentStreams);
    }
  }

  /** Otherwise a member would keep writing to a closed port, while its peer's connection works. */
  private void endSilentStreams() {
    for (String from : cluster.etcdMachines()) {
      for (String to : cluster.etcdMachines()) {
        if (!from.equals(to)
            && filters.firewall(from, to, MessagePort.ETCD).isPresent()
            && filters.firewall(to, from, MessagePort.ETCD).isEmpty()) {
          infrastructure.network().reset(from, to);
        }
      }
    }
  }

  void mtu(SiteFault.Mtu fault, Injection injection) {
    new FilterInjector(infrastructure)
        .mtu(
            fault,
            injection,
            rule ->
                Optional.of("large packets")
                    .filter(_ -> rule.value() < PacketFilters.USUAL_MTU && coversPods(rule)));
  }

  private Optional<String> exposedToFirewall(PacketRule rule) {
    if (rule.value() == PodNetwork.VXLAN_PORT) {
      return Optional.of("traffic between pods").filter(_ -> coversPods(rule));
    }
    return Optional.of("visitors")
        .filter(_ ->
            rule.peers().isEmpty()
                && rule.targets().stream()
                    .anyMatch(name -> PodNetwork.offers(cluster.node(name).host(), rule.value())));
  }

  /** Every node forwards to the pods of all others, so one end with a pod is enough. */
  private boolean coversPods(PacketRule rule) {
    return cluster.nodes().stream()
        .map(KubeNode::host)
        .filter(host -> host.sandboxes().stream().anyMatch(PodHost.Sandbox::hasOwnAddress))
        .anyMatch(host ->
            infrastructure.names().stream()
                .anyMatch(
                    other -> rule.covers(host.name(), other) || rule.covers(other, host.name())));
  }

  /** Gives a machine an unused address, and resets its connections. */
  void readdress(String name, String ip, Injection injection) {
    Optional<PodHost> owner = cluster.network().machine(ip);
    if (owner.isPresent()) {
      injection.miss(name, "%s already has the address %s".formatted(owner.get().name(), ip));
      return;
    }
    cluster.network().readdress(cluster.node(name).host(), ip);
    if (ip.equals(infrastructure.machine(name).plan().ip())) {
      moved.remove(name);
    } else {
      moved.add(name);
    }
    infrastructure.changes().report(WorldPart.MACHINES);
    var effect = new FaultEffect.Readdressed(name, ip);
    injection.add(effect);
    injection.log(effect.describe());
    infrastructure.changed();
    infrastructure.names().stream()
        .filter(other -> !other.equals(name))
        .forEach(other -> infrastructure.network().reset(name, other));
    cluster.node(name).reportMachine();
  }

  @Override
  public boolean drops(String from, SimAddress to, boolean real) {
    // A kubelet and an API server share one simulated connection, whichever of them has opened it.
    // It stands for the kubelet's requests; StreamProxy applies a firewall on the kubelet's port.
    return to.port() == MessagePort.KUBELET
        ? drops(to.host(), from, MessagePort.API_SERVER, real)
        : drops(from, to.host(), to.port(), real);
  }

  /**
   * kubeadm writes a control plane's address into etcd's membership and into certificates. With
   * another address it is not found, and etcd's members reject its connections.
   */
  private boolean drops(String from, String to, int port, boolean real) {
    boolean misaddressed =
        !moved.isEmpty()
            && !from.equals(to)
            && (moved.contains(to) || (port == MessagePort.ETCD && moved.contains(from)));
    return misaddressed || !PacketFilters.passes(filters.firewall(from, to, port), real);
  }
}
