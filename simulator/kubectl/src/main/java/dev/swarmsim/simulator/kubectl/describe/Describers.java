package dev.swarmsim.simulator.kubectl.describe;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The table of kinds that can be described. */
public final class Describers {
  private Describers() {}

  /** Describes one kind. */
  public static final class Describer {
    private final Consumer<Description> writer;
    private final List<ApiKind> related;

    private Describer(Consumer<Description> writer, ApiKind... related) {
      this.writer = writer;
      this.related = List.of(related);
    }

    /** Returns the kinds whose objects the text also uses. */
    public List<ApiKind> related() {
      return related;
    }

    /** Returns the text, with the ages that hold at a date. */
    public String describe(Tree object, Map<ApiKind, List<Tree>> others, long dateNanos) {
      var description = new Description(object, others, dateNanos);
      writer.accept(description);
      return description.toString();
    }
  }

  public static Optional<Describer> of(ApiKind kind) {
    return Optional.ofNullable(
        switch (kind) {
          case POD -> new Describer(PodDescription::pod, ApiKind.EVENT);
          case DEPLOYMENT ->
              new Describer(WorkloadDescription::deployment, ApiKind.EVENT, ApiKind.REPLICA_SET);
          case REPLICA_SET ->
              new Describer(WorkloadDescription::replicaSet, ApiKind.EVENT, ApiKind.POD);
          case DAEMON_SET ->
              new Describer(WorkloadDescription::daemonSet, ApiKind.EVENT, ApiKind.POD);
          case STATEFUL_SET ->
              new Describer(WorkloadDescription::statefulSet, ApiKind.EVENT, ApiKind.POD);
          case SERVICE ->
              new Describer(ClusterDescription::service, ApiKind.EVENT, ApiKind.ENDPOINT_SLICE);
          case NODE ->
              new Describer(ClusterDescription::node, ApiKind.EVENT, ApiKind.POD, ApiKind.LEASE);
          case CONFIG_MAP -> new Describer(ClusterDescription::configMap, ApiKind.EVENT);
          case SECRET -> new Describer(ClusterDescription::secret);
          default -> null;
        });
  }

  /** Returns a pod template as {@code rollout history --revision} prints it. */
  public static String template(Tree template) {
    var description = new Description(Tree.EMPTY, Map.of(), 0);
    PodDescription.template(description, template);
    return description.unaligned();
  }
}
