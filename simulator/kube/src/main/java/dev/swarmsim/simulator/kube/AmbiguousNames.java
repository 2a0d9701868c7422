package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.plane.PlaneListener;
import dev.swarmsim.simulator.scenario.expression.WorkloadName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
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

  /**
   * The names that conditions have used, each with the workloads that it matched. Conditions are
   * read very often, so a name is checked again only when it may have a new match.
   */
  private final Map<String, Set<String>> checked = new TreeMap<>();

  AmbiguousNames(KubeSoftware cluster) {
    this.cluster = cluster;
  }

  @Override
  public void committed(CommittedChange change) {
    if (checked.isEmpty() || !change.before().isEmpty() || !KINDS.contains(change.kind())) {
      return;
    }
    Tree created = change.object();
    checked.remove(created.name());
    checked.remove(created.key());
    for (String name : change.kind() == ApiKind.POD ? PodHost.names(created) : List.<String>of()) {
      String workload = created.namespace() + "/" + WorkloadName.of(name).name();
      checked.computeIfPresent(name, (_, matches) -> matches.contains(workload) ? matches : null);
    }
  }

  /** Warns once for each name and its candidates. */
  void checkCondition(String name) {
    if (!checked.containsKey(name)) {
      SortedMap<String, List<String>> matches = matches(name);
      checked.put(name, matches.keySet());
      warning(name, matches, "conditions count them together")
          .filter(reported::add)
          .ifPresent(cluster.infrastructure()::addFinding);
    }
  }

  /** Warns each time, because each step of a session shows only its own lines of the log. */
  void checkTarget(String name) {
    warning(name, matches(name), "the step selects from the pods of all of them")
        .ifPresent(cluster.infrastructure()::addFinding);
  }

  /** Returns the kinds of the objects that a name matches, by their namespace and name. */
  private SortedMap<String, List<String>> matches(String text) {
    WorkloadName name = WorkloadName.of(text);
    var kindsByName = new TreeMap<String, List<String>>();
    for (ApiKind kind : KINDS) {
      for (Tree one : cluster.objects().all(kind)) {
        if (one.name().equals(name.name()) && name.appliesTo(one.namespace())) {
          kindsByName
              .computeIfAbsent(one.namespace() + "/" + one.name(), _ -> new ArrayList<>())
              .add(kind.kind());
        } else if (kind == ApiKind.POD && PodHost.belongs(one, text)) {
          // Its controller may be a custom resource, or may have been deleted.
          kindsByName.putIfAbsent(one.namespace() + "/" + name.name(), new ArrayList<>());
        }
      }
    }
    return kindsByName;
  }

  private static Optional<String> warning(
      String text, SortedMap<String, List<String>> kindsByName, String meaning) {
    WorkloadName name = WorkloadName.of(text);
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
