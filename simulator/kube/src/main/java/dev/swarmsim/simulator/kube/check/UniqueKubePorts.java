package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.object.PodHostPort;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import java.util.stream.Stream;

/** Checks the node ports of services in the store, and the host ports of pods on the machines. */
final class UniqueKubePorts implements PlaneListener {

  private final CheckContext context;
  private final Claims claims;

  UniqueKubePorts(CheckContext context) {
    this.context = context;
    this.claims = new Claims(context);
    context.network().onConnect(this::connected);
  }

  @Override
  public void committed(CommittedChange change) {
    if (change.kind() == ApiKind.SERVICE) {
      claims.changed(change, "a node port", UniqueKubePorts::nodePorts);
    }
  }

  private static Stream<String> nodePorts(Tree service) {
    return service.trees("spec.ports").stream()
        .filter(port -> port.number("nodePort") > 0)
        .map(port -> ":" + port.number("nodePort") + "/" + port.text("protocol"));
  }

  private void connected(PodHost.Sandbox sandbox) {
    PodHostPort.of(sandbox.pod())
        .forEach(port ->
            sandbox.host().sandboxes().stream()
                .map(PodHost.Sandbox::pod)
                .filter(other ->
                    !other.uid().equals(sandbox.pod().uid())
                        && isStored(other)
                        && PodHostPort.of(other).stream().anyMatch(its -> overlap(port, its)))
                .findFirst()
                .ifPresent(other ->
                    context.fail(
                        "two pods have a host port in common",
                        "%s and %s on %s both have %s"
                            .formatted(
                                other.key(),
                                sandbox.pod().key(),
                                sandbox.host().name(),
                                port.socket()))));
  }

  /** Does not ask {@link PodHostPort#conflictsWith}, on which scheduler and kubelet both rely. */
  private static boolean overlap(PodHostPort one, PodHostPort other) {
    return one.withoutAddress().equals(other.withoutAddress())
        && Stream.of(one.address(), other.address())
                .filter(address -> !address.isEmpty() && !address.equals("0.0.0.0"))
                .distinct()
                .count()
            < 2;
  }

  /** The scheduler cannot know of a pod that was deleted by force and still runs. */
  private boolean isStored(Tree pod) {
    return context
        .committed()
        .objects()
        .find(ApiKind.POD, pod.key())
        .filter(stored -> stored.uid().equals(pod.uid()))
        .isPresent();
  }
}
