package dev.swarmsim.simulator.advice.kube.harm;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.imported.ServiceReference;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A custom resource that names services, such as the route of a proxy.
 *
 * @param kind with its group
 */
public record CustomRoute(
    String kind, String name, List<ServiceReference> services, Origin origin) {
  /** Where the references come from. A manifest may name services that have never existed. */
  public enum Origin {
    STORED,
    WRITTEN,
    /** A manifest that no longer names a service that the stored resource did. */
    REDIRECTED
  }

  Harm.Subject subject() {
    return new Harm.Subject(kind.split("\\.", 2)[0].toLowerCase(Locale.ROOT), name);
  }

  /**
   * Returns whether it is of the Gateway API. Only that API specifies what happens to requests for
   * a missing service or port.
   */
  private boolean isSpecified() {
    return kind.endsWith("Route.gateway.networking.k8s.io");
  }

  /**
   * Returns why a reference is broken after a change. Empty if it works, was already broken before,
   * or may not mean a service at all.
   */
  Optional<Harm.Reason> broken(ServiceReference reference, KubeState before, KubeState after) {
    Optional<Tree> old = before.objects().find(ApiKind.SERVICE, reference.key());
    Optional<Tree> now =
        after.objects().find(ApiKind.SERVICE, reference.key()).filter(one -> !one.isDeleting());
    if (now.filter(one -> one.has("spec.externalName") || reference.fits(one)).isPresent()) {
      return Optional.empty();
    }
    // A new route may be applied before its service, just as a new service may be before its
    // workload.
    boolean mistyped =
        now.isPresent()
            ? origin != Origin.STORED
            : origin == Origin.REDIRECTED && !reference.port().isEmpty();
    if (old.filter(reference::fits).isEmpty() && !mistyped) {
      return Optional.empty();
    }
    String service = "the service " + reference.key();
    Tree port = reference.port();
    Harm.Reason reason =
        now.isEmpty()
            ? Harm.Reason.of(HarmCause.NO_SERVICE, service + " does not exist")
            : Harm.Reason.of(
                service
                    + " has no port "
                    + port.text("name", Long.toString(port.number("number"))));
    return Optional.of(
        reason.dependingOn(
            Optional.of("what the %s %s does with %s".formatted(subject().kind(), name, service))
                .filter(_ -> !isSpecified())));
  }
}
