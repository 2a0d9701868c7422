package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.PodState;
import dev.swarmsim.simulator.kube.diagram.KubeWorkloads;
import dev.swarmsim.simulator.kube.diagram.PodNames;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.run.cluster.StoredState;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Nodes, workloads and pods in one etcd member's store, as every orchestrator shows them. */
record PodStates(MemberObjects objects) {
  private record Workload(ApiKind kind, Tree object) {}

  StoredState state() {
    Map<String, Integer> running = running();
    List<Workload> workloads =
        KubeWorkloads.KINDS.stream()
            .flatMap(kind ->
                objects.all(kind).stream()
                    .filter(object -> KubeWorkloads.isWorkload(kind, object))
                    .map(object -> new Workload(kind, object)))
            .toList();
    List<Tree> pods = objects.all(ApiKind.POD);
    return new StoredState(
        nodes(),
        workloads.stream()
            .limit(StoredState.MAX_WORKLOADS)
            .map(one -> workload(one, running.getOrDefault(one.object().uid(), 0)))
            .sorted(Comparator.comparing(StoredState.WorkloadEntry::name))
            .toList(),
        Math.max(0, workloads.size() - StoredState.MAX_WORKLOADS),
        pods.stream()
            .sorted(Comparator.comparing(Pods::isFinished).thenComparing(Tree::key))
            .limit(StoredState.MAX_UNITS)
            .map(PodStates::pod)
            .toList(),
        Math.max(0, pods.size() - StoredState.MAX_UNITS));
  }

  private SortedMap<String, StoredState.NodeEntry> nodes() {
    var nodes = new TreeMap<String, StoredState.NodeEntry>();
    for (Tree node : objects.all(ApiKind.NODE)) {
      nodes.put(
          node.name(),
          new StoredState.NodeEntry(
              Conditions.holds(node, "Ready") ? "ready" : "not ready",
              node.flag("spec.unschedulable") ? "cordoned" : "active"));
    }
    return nodes;
  }

  /** Counts the pods that are running and ready, by the uid of their workload. */
  private Map<String, Integer> running() {
    var owners = new TreeMap<String, String>();
    objects.all(ApiKind.REPLICA_SET).forEach(set -> owners.put(set.uid(), controllerOrSelf(set)));
    var running = new TreeMap<String, Integer>();
    for (Tree pod : objects.all(ApiKind.POD)) {
      if (Pods.isActive(pod) && Pods.isReady(pod)) {
        String owner = controllerOrSelf(pod);
        running.merge(owners.getOrDefault(owner, owner), 1, Integer::sum);
      }
    }
    return running;
  }

  private static String controllerOrSelf(Tree object) {
    return Owners.controller(object).text("uid", object.uid());
  }

  private static StoredState.WorkloadEntry workload(Workload workload, int running) {
    Tree object = workload.object();
    long desired =
        switch (workload.kind()) {
          case POD -> 1;
          case DAEMON_SET -> -1;
          case JOB -> object.number("spec.completions", object.number("spec.parallelism"));
          default -> object.number("spec.replicas");
        };
    return new StoredState.WorkloadEntry(
        PodNames.qualified(object.namespace(), object.name()),
        KubeWorkloads.image(workload.kind() == ApiKind.POD ? object : object.tree("spec.template")),
        workload.kind().kind().toLowerCase(Locale.ROOT),
        desired,
        running,
        KubeWorkloads.rollout(object, ""));
  }

  private static StoredState.UnitEntry pod(Tree pod) {
    PodState state = PodState.of(pod).orElseThrow();
    long dateNanos =
        pod.trees("status.conditions").stream()
            .mapToLong(condition -> Times.parse(condition.text("lastTransitionTime")))
            .reduce(Times.parse(pod.text("metadata.creationTimestamp")), Math::max);
    return new StoredState.UnitEntry(
        pod.uid(),
        PodNames.qualified(pod.namespace(), pod.name()),
        PodNames.workload(pod),
        Pods.node(pod),
        NodeStates.word(state.word()).replace('-', ' '),
        pod.isDeleting() ? "deleted" : "running",
        dateNanos - ProcessTimers.EPOCH_NANOS,
        state.detail(),
        Pods.isFinished(pod));
  }
}
