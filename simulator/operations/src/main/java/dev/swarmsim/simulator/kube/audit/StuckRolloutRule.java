package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Percentages;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.QuotaScopes;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.audit.Severity;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.kube.harm.PodLevels;
import dev.swarmsim.simulator.kube.rehearsal.KubeMessages;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds workloads whose rollout needs an extra pod, which cannot start. */
final class StuckRolloutRule {
  /** The advice for several pods that share a disk. */
  static final String OWN_CLAIMS =
      "Give each pod its own claim, or use a volume that is ReadWriteMany.";

  private StuckRolloutRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    KubeState state = cluster.state();
    return cluster
        .lasting()
        .filter(
            one ->
                !state.ready(one).isEmpty()
                    && state.ready(one).size() == state.desired(one)
                    && startsFirst(state.object(one))
                    && !PodLevels.isUnfinished(state.object(one)))
        .flatMap(
            one ->
                noPlace(cluster, one)
                    .or(() -> noQuota(cluster, one))
                    .or(() -> attached(cluster, one))
                    .stream());
  }

  /** Returns whether a rollout removes no old pod before a new one is ready. */
  private static boolean startsFirst(Tree object) {
    if (!PodLevels.rolls(object)) {
      return false;
    }
    Tree rolling = object.tree("spec.strategy.rollingUpdate");
    int replicas = object.count("spec.replicas");
    return Percentages.of(object.at("spec.updateStrategy.rollingUpdate.maxSurge"), 1, true) > 0
        || (Percentages.of(rolling.get("maxUnavailable"), replicas, false) == 0
            && Percentages.of(rolling.get("maxSurge"), replicas, true) > 0);
  }

  private static Optional<Weakness> noPlace(AuditedKube cluster, KubeWorkload workload) {
    // The pod of a daemon set needs room on each of its nodes, and any other on one.
    return cluster.state().ready(workload).stream()
        .limit(workload.is(ApiKind.DAEMON_SET) ? Long.MAX_VALUE : 1)
        .flatMap(pod -> cluster.model().refusal(PodTraits.successor(pod)).stream())
        .filter(refusal -> workload.is(ApiKind.DAEMON_SET) || !cluster.growsFor(refusal.pod()))
        .findFirst()
        .map(
            refusal -> {
              var doubts = new ArrayList<String>();
              boolean byZone =
                  refusal
                      .pod()
                      .tree("spec.affinity.podAntiAffinity")
                      .trees("requiredDuringSchedulingIgnoredDuringExecution")
                      .stream()
                      .anyMatch(term -> !term.text("topologyKey").equals(Nodes.HOSTNAME));
              // A new node is in one of the same zones.
              if (!workload.is(ApiKind.DAEMON_SET)
                  && (refusal.lacksRoom() || !byZone)
                  && refusal.reasons().stream().noneMatch(KubeMessages::blamesExclusiveClaim)) {
                doubts.addAll(cluster.placementDoubts(refusal.pod(), List.of()));
                doubts.addAll(cluster.nodeDoubts());
              }
              if (cluster.liveNodes().stream()
                  .noneMatch(node -> Nodes.isSelected(refusal.pod().tree("spec"), node))) {
                return weakness(
                        cluster,
                        workload,
                        "no node has the labels that its pods select any more",
                        "")
                    .curedBy(
                        () ->
                            KubectlRemedies.morePlaces(
                                    cluster,
                                    cluster.state().object(workload),
                                    refusal.pod(),
                                    List.of())
                                .toList(),
                        "Or give a node these labels.")
                    .dependingOn(doubts);
              }
              return weakness(
                      cluster,
                      workload,
                      "no node takes an extra pod",
                      "Or make room for one more pod.")
                  .dependingOn(doubts);
            });
  }

  private static Optional<Weakness> noQuota(AuditedKube cluster, KubeWorkload workload) {
    Tree pod = cluster.sample(workload);
    var needed =
        new TreeMap<String, Quantity>(Map.of("pods", Quantity.of(1), "count/pods", Quantity.of(1)));
    needed.putAll(Pods.resources(pod, "requests"));
    List.of("requests", "limits")
        .forEach(
            part ->
                Pods.resources(pod, part)
                    .forEach((name, amount) -> needed.put(part + "." + name, amount)));
    return cluster.state().objects().in(ApiKind.QUOTA, workload.namespace()).stream()
        .filter(quota -> QuotaScopes.include(quota, ApiKind.POD, pod))
        .filter(
            quota ->
                quota.tree("spec.hard").keys().stream()
                    .filter(needed::containsKey)
                    .anyMatch(
                        name ->
                            Quantity.parse(quota.tree("status.used").value(name))
                                    .plus(needed.get(name))
                                    .compareTo(Quantity.parse(quota.tree("spec.hard").value(name)))
                                > 0))
        .findFirst()
        .map(
            quota ->
                weakness(
                    cluster,
                    workload,
                    "the quota " + quota.name() + " allows no extra pod",
                    "Or raise the quota."));
  }

  private static Weakness weakness(
      AuditedKube cluster, KubeWorkload workload, String cause, String advice) {
    return new Weakness(
        KubeAuditRule.UPDATE_STUCK,
        Severity.HIGH,
        cluster.subject(workload),
        text(workload, cause),
        KubeTrial.rollout(workload, run -> run.unfinished(workload)),
        () -> List.of(KubectlRemedies.stopFirst(cluster.state().object(workload))),
        advice);
  }

  private static String text(KubeWorkload workload, String cause) {
    return "%s starts a new pod before it stops an old one, and %s."
        .formatted(workload.label(), cause);
  }

  /**
   * The scheduler does not know where a disk is attached, so any update may choose another node.
   */
  private static Optional<Weakness> attached(AuditedKube cluster, KubeWorkload workload) {
    Tree pod = cluster.sample(workload);
    String node = Pods.node(pod);
    // After Recreate, several new pods would be placed on several nodes.
    boolean single = cluster.state().desired(workload) == 1;
    Tree recreate =
        Tree.EMPTY.with(
            "spec.strategy", Tree.of("type", "Recreate", "rollingUpdate", Tree.Null.NULL));
    return PodTraits.diskClaim(cluster.state(), workload)
        .filter(
            claim ->
                workload.is(ApiKind.DEPLOYMENT)
                    && cluster.reachable(pod).size() > 1
                    && !PodTraits.staysTogether(pod))
        .map(
            claim ->
                new Weakness(
                    KubeAuditRule.UPDATE_STUCK,
                    Severity.HIGH,
                    cluster.subject(workload),
                    text(workload, "its claim " + claim + " is ReadWriteOnce"),
                    new KubeTrial(
                        "rollout off " + node,
                        "an update chooses another node",
                        run -> {
                          KubeTrial.type(run, List.of("cordon", node));
                          KubeTrial.type(run, KubectlRemedies.on(workload, "rollout", "restart"));
                        },
                        run -> run.unfinished(workload)),
                    () ->
                        !single
                            ? List.of()
                            : List.of(
                                KubectlRemedies.patch(
                                        cluster.state().object(workload),
                                        recreate,
                                        "set spec.strategy: {type: Recreate}")
                                    .provided("Each update then interrupts the program.")),
                    single ? "Or use a volume that is ReadWriteMany." : OWN_CLAIMS));
  }
}
