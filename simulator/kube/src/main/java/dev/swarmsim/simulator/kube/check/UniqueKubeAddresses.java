package dev.swarmsim.simulator.kube.check;

import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import java.util.stream.Stream;

/**
 * Checks the addresses of services and the ranges of nodes in the store, and those of pods on the
 * machines.
 */
final class UniqueKubeAddresses implements PlaneListener {

  private final Claims claims;

  UniqueKubeAddresses(CheckContext context) {
    this.claims = new Claims(context);
    // The stored address of a pod on a lost node may be given out again, so the store cannot tell.
    context
        .network()
        .onConnect(sandbox ->
            context
                .network()
                .pod(sandbox.address())
                .filter(other -> other.host().equals(sandbox.host()))
                .ifPresent(other ->
                    context.fail(
                        "two pods have an address in common",
                        "%s and %s on %s both have %s"
                            .formatted(
                                other.pod().key(),
                                sandbox.pod().key(),
                                sandbox.host().name(),
                                sandbox.address()))));
  }

  @Override
  public void committed(CommittedChange change) {
    if (change.kind() == ApiKind.NODE) {
      claims.changed(change, "a range", node -> node.texts("spec.podCIDRs").stream());
    } else if (change.kind() == ApiKind.SERVICE) {
      claims.changed(
          change,
          "an address",
          service -> Stream.of(service.text("spec.clusterIP")).filter(Addresses::isValid));
    }
  }
}
