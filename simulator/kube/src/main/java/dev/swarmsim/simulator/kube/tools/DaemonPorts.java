package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.simulator.container.host.ListeningPort;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeadmNode;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import java.util.List;
import java.util.stream.Stream;

/**
 * The TCP ports of the kubelet and the control plane, with the addresses that kubeadm gives them.
 */
public final class DaemonPorts {
  private static final String LOOPBACK = "127.0.0.1";

  private DaemonPorts() {}

  /** Returns the open ports. Node ports are left out: they are only firewall rules. */
  public static List<ListeningPort> of(KubeNode node) {
    String own = node.host().address();
    return Stream.of(
            new ListeningPort(LOOPBACK, 2379, KubeNode.ETCD),
            new ListeningPort(own, 2379, KubeNode.ETCD),
            new ListeningPort(own, MessagePort.ETCD, KubeNode.ETCD),
            new ListeningPort(LOOPBACK, PlaneProgram.ETCD.healthPort(), KubeNode.ETCD),
            new ListeningPort("*", MessagePort.API_SERVER, KubeNode.API_SERVER),
            new ListeningPort(LOOPBACK, 10_248, KubeNode.KUBELET),
            new ListeningPort("*", MessagePort.KUBELET, KubeNode.KUBELET),
            new ListeningPort(
                LOOPBACK, MessagePort.CONTROLLER_MANAGER, KubeNode.CONTROLLER_MANAGER),
            new ListeningPort(LOOPBACK, MessagePort.SCHEDULER, KubeNode.SCHEDULER))
        .filter(port -> listens(node, port.process()))
        .toList();
  }

  private static boolean listens(KubeNode node, String program) {
    if (node.kubeadm().isEmpty()) {
      return node.host().machine().process(program).isPresent();
    }
    KubeadmNode own = node.kubeadm().get();
    return PlaneProgram.named(program)
        .map(plane -> own.containers().health().listener(plane.healthPort()).isPresent())
        .orElseGet(() ->
            node.host().machine().process(program).isPresent() && own.kubeletError().isEmpty());
  }
}
