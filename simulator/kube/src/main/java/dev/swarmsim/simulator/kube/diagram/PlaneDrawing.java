package dev.swarmsim.simulator.kube.diagram;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.run.diagram.DiagramCanvas;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Passes the commits of the control plane, and the changes that clients request, to a drawing. */
public record PlaneDrawing(DiagramCanvas canvas, KubeDrawing objects, KubeSoftware cluster)
    implements PlaneListener {
  @Override
  public void committed(CommittedChange change) {
    canvas.rows().advanceTo(change.timeNanos());
    objects.changed(change);
    if (change.kind() == ApiKind.POD && !Pods.node(change.object()).isEmpty()) {
      canvas.unitChanged(Pods.node(change.object()));
    } else if (change.kind() == ApiKind.LEASE
        && !change
            .before()
            .text("spec.holderIdentity")
            .equals(change.after().text("spec.holderIdentity"))) {
      canvas.pollSoon();
    }
    canvas.workloads().flush();
  }

  @Override
  public void saved(String name, LongSupplier revision) {
    canvas.rows().advanceTo(cluster.nowNanos());
    objects.revisions().saved(name, revision.getAsLong());
  }

  /** Only clients outside the cluster name a field manager. */
  @Override
  public Optional<Consumer<ApiResult>> began(String node, ApiRequest request) {
    if (request.isRead()
        || request.option("fieldManager").isEmpty()
        || !request.option("dryRun").isEmpty()) {
      return Optional.empty();
    }
    String words =
        "%s %s %s"
            .formatted(
                NodeStates.word(request.verb()),
                request.kind().kind().toLowerCase(Locale.ROOT),
                request.name())
            .strip();
    long calledNanos = cluster.nowNanos();
    // A message about an invalid object may quote a secret value.
    return Optional.of(result ->
        canvas.answered(
            node,
            words,
            calledNanos,
            Optional.of(result.isServerError() ? result.message() : result.body().text("reason"))
                .filter(_ -> !result.succeeded())));
  }
}
