package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.kube.imported.StandIns;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * What a pod belongs to: its topmost built-in controller, such as a deployment. A pod or replica
 * set of someone else's controller belongs to that one, and a pod without a controller to itself.
 *
 * @param kind such as {@code Deployment}; with its group if it is not built in
 */
public record KubeWorkload(String kind, String namespace, String name)
    implements Comparable<KubeWorkload> {
  /** The kinds that have a template for pods. */
  public static final List<ApiKind> KINDS =
      List.of(
          ApiKind.DEPLOYMENT,
          ApiKind.STATEFUL_SET,
          ApiKind.DAEMON_SET,
          ApiKind.REPLICA_SET,
          ApiKind.REPLICATION_CONTROLLER,
          ApiKind.CRON_JOB,
          ApiKind.JOB);

  private static final Comparator<KubeWorkload> ORDER =
      Comparator.comparing(KubeWorkload::label, NaturalOrder.INSTANCE)
          .thenComparing(KubeWorkload::kind);

  /** Returns the workload of a pod, or of an object of one of the {@link #KINDS}. */
  public static KubeWorkload of(ApiKind kind, Tree object, ObjectCache objects) {
    Tree owner = StandIns.ownerOf(object);
    Optional<ApiKind> known = ApiKind.of(owner);
    if (owner.isEmpty()
        || (known.isEmpty() && kind != ApiKind.POD && kind != ApiKind.REPLICA_SET)
        || known.filter(one -> !KINDS.contains(one)).isPresent()) {
      return new KubeWorkload(kind.kind(), object.namespace(), object.name());
    }
    // Only these two have a built-in controller, which also ends a cycle of owners.
    return known
        .filter(one -> kind == ApiKind.POD && (one == ApiKind.REPLICA_SET || one == ApiKind.JOB))
        .flatMap(one ->
            objects
                .find(one, object.namespace(), owner.text("name"))
                .map(found -> of(one, found, objects)))
        .orElseGet(() ->
            new KubeWorkload(
                known.map(ApiKind::kind).orElse(ApiKind.qualifiedKind(owner)),
                object.namespace(),
                owner.text("name")));
  }

  /** Returns the template of a workload's object, or a pod itself. */
  public static Tree template(Tree object) {
    if (object.has("spec.jobTemplate")) {
      return object.tree("spec.jobTemplate.spec.template");
    }
    return object.has("spec.template") ? object.tree("spec.template") : object;
  }

  /** Returns whether a pod only mirrors a static one, which no controller and no drain touches. */
  public static boolean isMirror(Tree pod) {
    return pod.annotations().get("kubernetes.io/config.mirror") != null;
  }

  /** Returns its kind; empty if that is not built in. */
  public Optional<ApiKind> builtIn() {
    for (ApiKind one : KINDS) {
      if (is(one)) {
        return Optional.of(one);
      }
    }
    return Optional.of(ApiKind.POD).filter(this::is);
  }

  /** Returns whether it is of a kind. */
  public boolean is(ApiKind other) {
    return kind.equals(other.kind());
  }

  /** Returns whether its pods are meant to end. */
  public boolean isJob() {
    return is(ApiKind.JOB) || is(ApiKind.CRON_JOB);
  }

  /** Returns the name that reports show, such as {@code shop/web}. */
  public String label() {
    return namespace + "/" + name;
  }

  @Override
  public int compareTo(KubeWorkload other) {
    return ORDER.compare(this, other);
  }

  /** Returns it as the judge names it. */
  public Harm.Subject subject() {
    return new Harm.Subject(kind.toLowerCase(Locale.ROOT), label());
  }
}
