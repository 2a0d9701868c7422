package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Percentages;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.QuotaScopes;
import dev.swarmsim.kubernetes.scheduling.NodeObstacle;
import dev.swarmsim.kubernetes.scheduling.PlacementModel;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.harm.PodLevels;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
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
        .filter(one ->
            !state.ready(one).isEmpty()
                && state.ready(one).size() == state.desired(one)
                && startsFirst(state.object(one))
                && !PodLevels.isUnfinished(state.object(one)))
        .flatMap(one ->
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
        .map(refusal -> unplaced(cluster, workload, refusal));
  }

  private static Weakness unplaced(
      AuditedKube cluster, KubeWorkload workload, PlacementModel.Unplaced refusal) {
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
        && !NodeObstacle.in(String.join(", ", refusal.reasons()))
            .contains(NodeObstacle.EXCLUSIVE_CLAIM)) {
      doubts.addAll(cluster.placementDoubts(refusal.pod(), List.of()));
      doubts.addAll(cluster.nodeDoubts());
    }

    Tree pod = refusal.pod();
    if (cluster.liveNodes().stream().anyMatch(node -> Nodes.isSelected(pod.tree("spec"), node))) {
      return weakness(cluster, workload, "no node takes an extra pod")
          .advising("Or make room for one more pod.")
          .dependingOn(doubts);
    }
    Tree object = cluster.state().object(workload);
    return weakness(cluster, workload, "no node has the labels that its pods select any more")
        .curedBy(() -> KubectlRemedies.morePlaces(cluster, object, pod, List.of()).toList())
        .advising("Or give a node these labels.")
        .dependingOn(doubts);
  }

  private static Optional<Weakness> noQuota(AuditedKube cluster, KubeWorkload workload) {
    Tree pod = cluster.sample(workload);
    var needed =
        new TreeMap<String, Quantity>(Map.of("pods", Quantity.of(1), "count/pods", Quantity.of(1)));
    needed.putAll(Pods.resources(pod, "requests"));
    for (String part : List.of("requests", "limits")) {
      Pods.resources(pod, part).forEach((name, amount) -> needed.put(part + "." + name, amount));
    }
    for (Tree quota : cluster.state().objects().in(ApiKind.QUOTA, workload.namespace())) {
      if (QuotaScopes.include(quota, ApiKind.POD, pod)
          && needed.keySet().stream().anyMatch(name -> exceeds(quota, name, needed.get(name)))) {
        String cause = "the quota " + quota.name() + " allows no extra pod";
        return Optional.of(weakness(cluster, workload, cause).advising("Or raise the quota."));
      }
    }
    return Optional.empty();
  }

  private static boolean exceeds(Tree quota, String resource, Quantity more) {
    Tree hard = quota.tree("spec.hard");
    if (!hard.keys().contains(resource)) {
      return false;
    }
    Quantity used = Quantity.parse(quota.tree("status.used").value(resource));
    return used.plus(more).compareTo(Quantity.parse(hard.value(resource))) > 0;
  }

  private static Weakness weakness(AuditedKube cluster, KubeWorkload workload, String cause) {
    Event update = Event.of(Event.Kind.UPDATE, workload.subject());
    return weakness(
            cluster, workload, cause, update.shows(run -> run.unfinished(workload.subject())))
        .curedBy(() -> List.of(KubectlRemedies.stopFirst(cluster.state().object(workload))));
  }

  private static Weakness weakness(
      AuditedKube cluster, KubeWorkload workload, String cause, Weakness.Trial trial) {
    String text =
        "%s starts a new pod before it stops an old one, and %s."
            .formatted(workload.label(), cause);
    return new Weakness(
        KubeAuditRule.UPDATE_STUCK, Severity.HIGH, cluster.subject(workload), text, trial);
  }

  /**
   * The scheduler does not know where a disk is attached, so any update may choose another node.
   */
  private static Optional<Weakness> attached(AuditedKube cluster, KubeWorkload workload) {
    Tree pod = cluster.sample(workload);
    Optional<String> claim = PodTraits.diskClaim(cluster.state(), workload);
    if (claim.isEmpty()
        || !workload.is(ApiKind.DEPLOYMENT)
        || cluster.reachable(pod).size() <= 1
        || PodTraits.staysTogether(pod)) {
      return Optional.empty();
    }
    Event update = Event.of(Event.Kind.UPDATE, workload.subject()).on(List.of(Pods.node(pod)));
    var trial =
        new Weakness.Trial(
            update, "an update chooses another node", run -> run.unfinished(workload.subject()));
    Weakness weakness =
        weakness(cluster, workload, "its claim " + claim.get() + " is ReadWriteOnce", trial);
    // After Recreate, several new pods would be placed on several nodes.
    if (cluster.state().desired(workload) != 1) {
      return Optional.of(weakness.advising(OWN_CLAIMS));
    }
    Tree strategy = Tree.of("type", "Recreate", "rollingUpdate", Tree.Null.NULL);
    Remedy recreate =
        KubectlRemedies.patch(
                cluster.state().object(workload),
                Tree.EMPTY.with("spec.strategy", strategy),
                "set spec.strategy: {type: Recreate}")
            .provided("Each update then interrupts the program.");
    return Optional.of(
        weakness
            .curedBy(() -> List.of(recreate))
            .advising("Or use a volume that is ReadWriteMany."));
  }
}
