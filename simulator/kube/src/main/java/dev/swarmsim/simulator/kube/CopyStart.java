package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.StartingStore;
import dev.swarmsim.simulator.kube.node.ImportedNode;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Starts a cluster from a cluster file, whose objects etcd has from the beginning. Machines that
 * were down stay off. Ready pods count as such from the beginning, and the cluster has formed when
 * their containers run again.
 */
final class CopyStart implements Bootstrap {
  private static final long POLL_NANOS = Times.SECOND / 10;

  private final KubeSoftware software;
  private final Infrastructure infrastructure;
  private final ClusterFile file;
  private final ContainerBehaviours scripted;
  private final Map<String, ImportedNode> nodes = new TreeMap<>();
  private final CompletableFuture<Void> formed = new CompletableFuture<>();

  CopyStart(KubeSoftware software, ClusterFile file, ContainerBehaviours scripted) {
    this.software = software;
    this.infrastructure = software.infrastructure();
    this.file = file;
    this.scripted = scripted;
  }

  void boot() {
    StartingStore store = file.storeAt(ProcessTimers.EPOCH_NANOS + infrastructure.nowNanos());
    software.etcd().beginWith(store.puts(), software.controlPlanes().getFirst());
    for (String name : infrastructure.names()) {
      PodHost host = software.node(name).host();
      file.node(name)
          .map(node ->
              new ImportedNode(
                  node,
                  store.podsOn(name).stream().filter(pod -> !software.isPlanePod(pod)).toList(),
                  file.programs(),
                  scripted,
                  store.dateNanos()))
          .ifPresent(node -> {
            nodes.put(name, node);
            host.startAs(node);
            if (file.standIns().lazy()) {
              node.deferHealthyPods();
            }
            if (file.isUp(name)) {
              host.connectImported();
            }
          });
      if (file.isUp(name)) {
        host.machine().powered(true);
      } else {
        var _ = host.powerOff();
      }
    }
    infrastructure.names().stream()
        .filter(file::isUp)
        .forEach(name -> infrastructure.start(name, NodeSoftware.Start.CLEAN));
    infrastructure.changed();
    awaitPods();
  }

  private void awaitPods() {
    nodes
        .entrySet()
        .removeIf(node -> node.getValue().hasStarted(software.node(node.getKey()).host()));
    if (nodes.isEmpty()
        && software.arePlanePodsReady()
        && Stream.of(KubeNode.CONTROLLER_MANAGER, KubeNode.SCHEDULER)
            .allMatch(program -> software.leaderOf(program).isPresent())) {
      formed.complete(null);
    } else {
      infrastructure.queue().after(POLL_NANOS, this::awaitPods);
    }
  }

  @Override
  public CompletableFuture<Void> formed() {
    return formed;
  }

  @Override
  public long timeoutNanos() {
    return 5 * Times.MINUTE;
  }
}
