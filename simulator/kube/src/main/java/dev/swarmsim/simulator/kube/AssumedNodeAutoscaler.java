package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.GrowingGroups;
import dev.swarmsim.simulator.kube.node.ImportedNode;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.NodeSoftware;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import java.util.List;

/**
 * Stands in for a node autoscaler: powers on the machines that {@link GrowingGroups} chooses for
 * pods without a node. It removes none.
 */
final class AssumedNodeAutoscaler implements PlaneListener {
  private static final long SCAN_NANOS = 10 * Times.SECOND;

  private final KubeSoftware software;
  private final Infrastructure infrastructure;
  private final ClusterFile file;
  private final ContainerBehaviours scripted;
  private boolean busy;

  AssumedNodeAutoscaler(KubeSoftware software, ClusterFile file, ContainerBehaviours scripted) {
    this.software = software;
    this.infrastructure = software.infrastructure();
    this.file = file;
    this.scripted = scripted;
  }

  /** Returns whether a node may be about to be added. */
  boolean isBusy() {
    return busy;
  }

  @Override
  public void committed(CommittedChange change) {
    if (!busy && change.kind() == ApiKind.POD && isUnschedulable(change.after())) {
      busy = true;
      infrastructure.queue().after(SCAN_NANOS, this::scan);
    }
  }

  private static boolean isUnschedulable(Tree pod) {
    return Pods.node(pod).isEmpty()
        && Conditions.find(pod, "PodScheduled").text("reason").equals("Unschedulable")
        && !pod.has("status.nominatedNodeName");
  }

  private void scan() {
    ObjectCache objects = software.objects();
    List<Tree> nodes =
        file
            .groups()
            .additions(
                objects,
                objects.podsOn("").stream().filter(AssumedNodeAutoscaler::isUnschedulable).toList(),
                this::isUp)
            .stream()
            .filter(one -> one.text("kind").equals(ApiKind.NODE.kind()) && !isUp(one.name()))
            .toList();
    busy = !nodes.isEmpty();
    if (busy) {
      infrastructure
          .queue()
          .after(GrowingGroups.GROWTH_NANOS - SCAN_NANOS, () -> nodes.forEach(this::start));
      infrastructure.queue().after(GrowingGroups.GROWTH_NANOS + SCAN_NANOS, this::scan);
    }
  }

  private boolean isUp(String name) {
    return software.node(name) != null && software.node(name).host().machine().up();
  }

  private void start(Tree node) {
    if (!isUp(node.name())) {
      PodHost host = software.node(node.name()).host();
      host.startAs(
          new ImportedNode(
              node,
              List.of(),
              file.programs(),
              scripted,
              ProcessTimers.EPOCH_NANOS + infrastructure.nowNanos()));
      host.machine().powered(true);
      infrastructure.log("the assumed node autoscaler adds " + node.name());
      infrastructure.start(node.name(), NodeSoftware.Start.CLEAN);
      infrastructure.changed();
    }
  }
}
