package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.run.cluster.ReplicaCount;
import dev.swarmsim.simulator.run.cluster.WorkloadEvent;
import dev.swarmsim.simulator.run.cluster.WorkloadSetup;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The ready pods and the events of deployments, stateful sets and daemon sets. */
public record KubeReplicas(KubeSoftware cluster) {
  public static final List<ApiKind> KINDS =
      List.of(ApiKind.DEPLOYMENT, ApiKind.STATEFUL_SET, ApiKind.DAEMON_SET);

  static int desired(Tree workload) {
    return workload.count("spec.replicas") + workload.count("status.desiredNumberScheduled");
  }

  public SortedMap<String, ReplicaCount> counts() {
    var counts = new TreeMap<String, ReplicaCount>();
    for (ApiKind kind : KINDS) {
      for (Tree workload : cluster.objects().all(kind)) {
        counts.merge(workload.key(), new ReplicaCount(0, desired(workload)), ReplicaCount::plus);
      }
    }
    counts.replaceAll((key, count) ->
        new ReplicaCount(cluster.census().count(PodCensus.State.READY, key), count.desired()));
    return counts;
  }

  public Optional<WorkloadSetup> setupOf(String key) {
    return KINDS.stream()
        .flatMap(kind -> cluster.objects().find(kind, key).stream())
        .findFirst()
        .map(KubeReplicas::setup);
  }

  private static WorkloadSetup setup(Tree workload) {
    String restart =
        "rollout restart %s/%s -n %s"
            .formatted(
                workload.text("kind").toLowerCase(Locale.ROOT),
                workload.name(),
                workload.namespace());
    long probes =
        workload.trees("spec.template.spec.containers").stream()
            .filter(one -> one.has("readinessProbe"))
            .count();
    return new WorkloadSetup(restart, probes, workload.flag("spec.paused"));
  }

  /** Returns the event that a change writes or repeats, if it is about such a workload. */
  public Optional<WorkloadEvent> eventOf(CommittedChange change) {
    Tree event = change.after();
    if (change.kind() != ApiKind.EVENT || event.isEmpty()) {
      return Optional.empty();
    }
    Tree about = event.tree("involvedObject");
    return workloadOf(about)
        .map(key ->
            new WorkloadEvent(
                change.timeNanos(),
                key,
                about.text("uid"),
                event.text("reason"),
                event.text("type").equals("Warning")));
  }

  /**
   * Returns the key of the workload that an event's object belongs to. The object may be deleted,
   * so the workload is found by cutting the generated suffixes off its name.
   */
  private Optional<String> workloadOf(Tree about) {
    String namespace = about.text("namespace");
    String type = about.text("kind");
    String name = about.text("name");
    Optional<Tree> pod = cluster.objects().find(ApiKind.POD, namespace, name);
    String parent = name.replaceFirst("-[^-]*$", "");
    List<String> names =
        switch (type) {
          case "Pod" ->
              pod.isPresent()
                  ? List.of(PodHost.workload(pod.get()))
                  : List.of(parent, parent.replaceFirst("-[^-]*$", ""));
          case "ReplicaSet" -> List.of(parent);
          case "Deployment", "StatefulSet", "DaemonSet" -> List.of(name);
          default -> List.of();
        };
    for (String one : names) {
      if (KINDS.stream()
          .anyMatch(kind -> cluster.objects().find(kind, namespace, one).isPresent())) {
        return Optional.of(namespace + "/" + one);
      }
    }
    return Optional.empty();
  }
}
