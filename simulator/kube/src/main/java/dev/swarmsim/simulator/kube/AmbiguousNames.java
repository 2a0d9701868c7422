package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Warns if a name in a condition or a target matches several workloads or pods. */
final class AmbiguousNames implements PlaneListener {
  private static final List<ApiKind> KINDS =
      List.of(
          ApiKind.DEPLOYMENT,
          ApiKind.STATEFUL_SET,
          ApiKind.DAEMON_SET,
          ApiKind.JOB,
          ApiKind.REPLICA_SET,
          ApiKind.REPLICATION_CONTROLLER,
          ApiKind.POD);

  private final KubeSoftware cluster;
  private final Set<String> reported = new TreeSet<>();

  /** Names that were checked since the last new workload or pod; conditions are read very often. */
  private final Set<String> checked = new TreeSet<>();

  AmbiguousNames(KubeSoftware cluster) {
    this.cluster = cluster;
  }

  @Override
  public void committed(CommittedChange change) {
    if (change.before().isEmpty() && KINDS.contains(change.kind())) {
      checked.clear();
    }
  }

  /** Warns once for each name and its candidates. */
  void checkCondition(String name) {
    if (checked.add(name)) {
      warning(name, "conditions count them together")
          .filter(reported::add)
          .ifPresent(cluster.infrastructure()::addFinding);
    }
  }

  /** Warns each time, because each step of a session shows only its own lines of the log. */
  void checkTarget(String name) {
    warning(name, "the step selects from the pods of all of them")
        .ifPresent(cluster.infrastructure()::addFinding);
  }

  private Optional<String> warning(String text, String meaning) {
    WorkloadName name = WorkloadName.of(text);
    var kindsByName = new TreeMap<String, List<String>>();
    for (ApiKind kind : KINDS) {
      for (Tree one : cluster.objects().all(kind)) {
        if (one.name().equals(name.name()) && name.appliesTo(one.namespace())) {
          kindsByName
              .computeIfAbsent(one.namespace() + "/" + one.name(), first -> new ArrayList<>())
              .add(kind.kind());
        } else if (kind == ApiKind.POD && PodHost.belongs(one, text)) {
          // Its controller may be a custom resource, or may have been deleted.
          kindsByName.putIfAbsent(one.namespace() + "/" + name.name(), new ArrayList<>());
        }
      }
    }
    if (kindsByName.size() > 1) {
      return Optional.of(
          name.ambiguity(
              List.copyOf(kindsByName.keySet()), meaning + "; write NAMESPACE/NAME for one"));
    }
    return kindsByName.values().stream()
        .filter(kinds -> kinds.size() > 1)
        .findFirst()
        .map(kinds ->
            name.ambiguity(
                kinds.stream().map(kind -> "a " + kind).toList(),
                meaning + "; give them different names"));
  }
}
