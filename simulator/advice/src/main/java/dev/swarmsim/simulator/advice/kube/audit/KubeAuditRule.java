package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.AuditRule;
import dev.swarmsim.simulator.advice.audit.RuleScope;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The kinds of weaknesses of Kubernetes, in report order. A new kind is one class and one row. */
public enum KubeAuditRule implements AuditRule {
  NOT_RUNNING(
      RuleScope.SUBJECT,
      NotRunningRule::find,
      ApiKind.POD,
      ApiKind.DEPLOYMENT,
      ApiKind.REPLICA_SET,
      ApiKind.STATEFUL_SET,
      ApiKind.DAEMON_SET),
  UPDATE_UNFINISHED(RuleScope.SUBJECT, UnfinishedRolloutRule::find),
  CRASHES(RuleScope.NONE, CrashRule::find),
  CLAIM_DELETED(RuleScope.NAMED, DeletedClaimRule::find),
  QUORUM(RuleScope.QUORUM, EtcdQuorumRule::find),
  QUORUM_ZONE(RuleScope.QUORUM, EtcdQuorumRule::findZones),
  WEBHOOK_DEADLOCK(
      RuleScope.NONE,
      WebhookDeadlockRule::find,
      ApiKind.MUTATING_WEBHOOKS,
      ApiKind.VALIDATING_WEBHOOKS,
      ApiKind.SERVICE),
  DRAIN_BLOCKED(RuleScope.NAMED, BlockedDrainRule::find, ApiKind.BUDGET),
  SINGLE_PLACE(RuleScope.PLACE, SinglePlaceRule::find),
  NO_ROOM(RuleScope.ROOM, NoRoomRule::find),
  VOLUME_TIED(RuleScope.PLACE, TiedVolumeRule::find),
  NO_REPLACEMENT(RuleScope.PLACE, NoReplacementRule::find),
  UPDATE_STUCK(RuleScope.UPDATE, StuckRolloutRule::find, ApiKind.QUOTA),
  UPDATE_GAP(RuleScope.GAP, RolloutGapRule::find),
  NOT_SPREAD(RuleScope.PLACE, NotSpreadRule::find),
  SINGLE_REPLICA(RuleScope.GAP, SingleReplicaRule::find, ApiKind.SERVICE, ApiKind.INGRESS),
  NO_EFFECT(RuleScope.NONE, NoEffectRule::find),
  NODE_DOWN(RuleScope.NONE, NodeDownRule::find),
  NO_HEALTH_CHECK(RuleScope.NONE, NoProbeRule::find, ApiKind.SERVICE),
  /** What the whole result depends on; see {@link KubeCopy#suspects}. */
  UNEXAMINED(RuleScope.NONE, _ -> Stream.empty());

  @SuppressWarnings("ImmutableEnumChecker") // A method reference has no state.
  private final Function<AuditedKube, Stream<Weakness>> finder;

  @SuppressWarnings("ImmutableEnumChecker") // Never changed.
  private final ApiKind[] needed;

  private final RuleScope scope;

  /** Without one of the needed kinds, the rule may miss a weakness. */
  KubeAuditRule(
      RuleScope scope, Function<AuditedKube, Stream<Weakness>> finder, ApiKind... needed) {
    this.scope = scope;
    this.finder = finder;
    this.needed = needed;
  }

  @Override
  public String id() {
    return Prose.word(this);
  }

  @Override
  public String description() {
    return switch (this) {
      case NOT_RUNNING -> "Pods are pending, failing, rejected, or stuck on a lost node now.";
      case UPDATE_UNFINISHED -> "A rollout is stuck or paused now.";
      case CRASHES ->
          "A container that is ready now keeps restarting. It has restarted at least five times, on"
              + " average daily, and last within a day.";
      case CLAIM_DELETED -> "A claim is being deleted, and will go when its pods stop.";
      case QUORUM ->
          "The loss of one control-plane node costs etcd its quorum. A control plane that your"
              + " provider manages is not judged.";
      case QUORUM_ZONE -> "The loss of one zone costs etcd its quorum.";
      case WEBHOOK_DEADLOCK ->
          "The pods that serve a webhook need that same webhook's approval. So they cannot come"
              + " back once all are gone.";
      case DRAIN_BLOCKED ->
          "A disruption budget blocks a drain. It allows no eviction, selects the same pods as"
              + " another one, or forbids evicting pods that are not ready.";
      case SINGLE_PLACE ->
          "Because of selectors, taints or cordons, a workload can run on only one node or in one"
              + " zone.";
      case NO_ROOM -> "Requests do not fit after the loss of a node or a zone.";
      case VOLUME_TIED -> "Volumes keep all pods of a workload on one node or in one zone.";
      case NO_REPLACEMENT ->
          "A workload's only pod is not replaced when its node is lost. It belongs to a stateful"
              + " set, has no controller, or tolerates the loss.";
      case UPDATE_STUCK ->
          "A rollout needs an extra pod that cannot start. No node or quota has room for it, or its"
              + " disk cannot be attached to a second node.";
      case UPDATE_GAP -> "A rollout stops all pods together.";
      case NOT_SPREAD -> "All replicas run on one node or in one zone.";
      case SINGLE_REPLICA -> "A server has one replica.";
      case NO_EFFECT ->
          "A disruption budget selects no pod, or an autoscaler lacks its workload or the requests"
              + " that it needs.";
      case NODE_DOWN -> "A node is not ready.";
      case NO_HEALTH_CHECK ->
          "A workload behind a service has no probe. Ports for metrics, and the workloads of"
              + " operators and of an imported kube-system, do not count.";
      case UNEXAMINED ->
          "The whole result depends on something that is not simulated, such as a custom resource.";
    };
  }

  @Override
  public RuleScope scope() {
    return scope;
  }

  @Override
  public String subjectKind() {
    return switch (this) {
      case CLAIM_DELETED -> "claim";
      case DRAIN_BLOCKED -> "budget";
      default -> "";
    };
  }

  @Override
  public Optional<String> summary(List<String> subjects) {
    return this == NO_HEALTH_CHECK
        ? Optional.of(
            "%s behind a service have no probe: %s."
                .formatted(Prose.count(subjects.size(), "workload"), Prose.list(subjects)))
        : Optional.empty();
  }

  @Override
  public boolean concernsAll() {
    return this == UNEXAMINED;
  }

  /** Returns the suspects of all rules, the worst first. Without a quorum, only that is judged. */
  static List<Weakness> suspects(AuditedKube cluster) {
    return Arrays.stream(values())
        .filter(rule -> rule == QUORUM || cluster.state().hasQuorum())
        .flatMap(rule ->
            Stream.concat(
                rule.finder
                    .apply(cluster)
                    .map(one -> ManagedObjects.withoutTheirFixes(cluster, one)),
                rule.unexamined(rule.lacking(cluster))))
        .sorted(
            Comparator.comparing((Weakness one) -> !one.isDecided())
                .thenComparing(Weakness::severity))
        .toList();
  }

  /** Returns what this rule needs and the copy lacks. A rollout needs all that a new pod does. */
  private List<String> lacking(AuditedKube cluster) {
    Stream<String> absent =
        cluster
            .lasting()
            .filter(_ -> this == UPDATE_STUCK)
            .flatMap(one -> cluster.state().pods(one).stream().limit(1))
            .flatMap(pod -> KubeUnknowns.absent(cluster.state(), pod).stream());
    return Stream.concat(cluster.unread(needed).stream(), absent).distinct().toList();
  }

  /** Returns the undecided result of this rule, if it lacks some kinds. */
  Stream<Weakness> unexamined(List<String> unread) {
    Severity worst =
        switch (this) {
          case NO_HEALTH_CHECK -> Severity.LOW;
          case SINGLE_REPLICA -> Severity.MEDIUM;
          default -> Severity.HIGH;
        };
    return unread.isEmpty()
        ? Stream.empty()
        : Stream.of(
            new Weakness(
                this,
                worst,
                AuditedKube.SUBJECT,
                "The rule may have missed something.",
                new Weakness.Unexamined(),
                List::of,
                "",
                unread));
  }
}
