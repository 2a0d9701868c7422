package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.kubelet.PodRuntime;
import dev.swarmsim.simulator.container.host.StandaloneContainer;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainer;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainers;
import dev.swarmsim.simulator.kube.kubeadm.ProgramLog;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/** The containers of all pods on a machine, as its container runtime lists them. */
public record PodContainers(PodHost host) {
  /**
   * One container.
   *
   * @param createdNanos the wall-clock time of its creation
   * @param stop stops it, with a grace period in nanoseconds
   * @param remove removes it, and kills it if it runs
   */
  public record Row(
      String id,
      String name,
      int attempt,
      String image,
      String podUid,
      String pod,
      String namespace,
      long createdNanos,
      boolean runs,
      int exitCode,
      Supplier<List<String>> log,
      LongConsumer stop,
      Runnable remove) {}

  /** Returns all containers, the newest first. */
  public List<Row> all() {
    var rows = new ArrayList<Row>();
    host.plane().ifPresent(plane -> plane.all().forEach(one -> rows.add(row(plane, one))));
    for (String uid : host.containerIds().keySet()) {
      host.containersOf(uid).forEach(one -> rows.add(row(uid, one)));
    }
    rows.sort(Comparator.comparingLong(Row::createdNanos));
    return rows.reversed();
  }

  private static Row row(PlaneContainers plane, PlaneContainer one) {
    PodRuntime.Instance run = one.instance();
    return new Row(
        one.id(),
        one.name(),
        run.attempt(),
        run.image(),
        one.pod().uid(),
        one.pod().name(),
        one.pod().namespace(),
        run.startedNanos() == 0 ? run.finishedNanos() : run.startedNanos(),
        one.runs(),
        run.exitCode(),
        () -> one.log().lines().stream().map(ProgramLog.Line::text).toList(),
        graceNanos -> plane.stop(one, graceNanos),
        () -> plane.remove(one));
  }

  private Row row(String uid, StandaloneContainer one) {
    Container container = one.container();
    return new Row(
        container.id(),
        PodHost.label(container, ContainerLaunches.CONTAINER_NAME),
        Integer.parseInt(PodHost.label(container, ContainerLaunches.RESTART_COUNT)),
        container.task().getSpec().getContainer().getImage(),
        uid,
        PodHost.label(container, PodHost.POD_NAME),
        PodHost.label(container, "io.kubernetes.pod.namespace"),
        ProcessTimers.EPOCH_NANOS + container.createdAtNanos(),
        container.state().alive(),
        container.exitCode(),
        () ->
            one.lifecycle().logEntries().stream()
                .map(entry -> entry.text(false).stripTrailing())
                .toList(),
        graceNanos -> one.lifecycle().stopByUser(graceNanos),
        () -> host.containers().standalone().remove(one));
  }
}
