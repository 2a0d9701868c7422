package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.apiserver.Webhooks;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds webhooks that must admit their own pods, and so cannot return once all of these are gone.
 */
final class WebhookDeadlockRule {

  private WebhookDeadlockRule() {}

  static Stream<Weakness> find(AuditedKube cluster) {
    return cluster.webhooks().stream()
        .flatMap(configuration -> find(cluster, configuration).stream());
  }

  private static Optional<Weakness> find(AuditedKube cluster, Tree configuration) {
    KubeState state = cluster.state();
    List<Tree> hooks =
        configuration.trees("webhooks").stream().filter(hook -> blocksItself(state, hook)).toList();
    if (hooks.isEmpty()) {
      return Optional.empty();
    }
    Tree hook = hooks.getFirst();
    List<KubeWorkload> workloads =
        backends(state, hook).stream().map(state::workload).distinct().toList();
    KubeWorkload first = workloads.getFirst();
    String subject =
        configuration.text("kind").replace("WebhookConfiguration", "").toLowerCase(Locale.ROOT)
            + "/"
            + configuration.name();
    var doubts =
        new ArrayList<>(cluster.unknowns().unread().in(first.namespace(), ApiKind.NAMESPACE));
    cluster.unknowns().ofController(state, first).ifPresent(doubts::add);
    if (hooks.stream().allMatch(one -> one.has("matchConditions"))) {
      doubts.add(
          "the matchConditions of the webhook " + hook.text("name") + ", which are not evaluated");
    }
    String text =
        "The webhook %s must admit the pods of %s, which serve that webhook, and has the failurePolicy Fail."
            .formatted(hook.text("name"), first.label());
    // A copy that was imported while the webhook was down has admitted its pods, and one of a
    // scenario has none.
    Weakness.Proof proof =
        state.ready(first).isEmpty() || state.object(first).isEmpty()
            ? new Weakness.Visible(KubectlRemedies.on(configuration, "describe"))
            : trial(install(state, configuration, hooks), hook, workloads);
    return Optional.of(
        new Weakness(KubeAuditRule.WEBHOOK_DEADLOCK, Severity.HIGH, subject, text, proof)
            .curedBy(() -> List.of(exempt(configuration, hooks)))
            .advising("Or exempt only its pods, with an objectSelector.")
            .dependingOn(doubts));
  }

  private static Weakness.Trial trial(List<String> setup, Tree hook, List<KubeWorkload> workloads) {
    List<Harm.Subject> all = workloads.stream().map(KubeWorkload::subject).toList();
    String harm = "none can start again: the API server fails to call the webhook";
    return new Weakness.Trial(
        new Event(Event.Kind.STOP, PodTraits.serviceKey(hook), List.of(), all, 0, List.of(setup)),
        "all its pods are gone for a moment",
        run -> run.outage(all.getFirst()).map(_ -> harm));
  }

  private static boolean blocksItself(KubeState state, Tree hook) {
    List<Tree> pods = backends(state, hook);
    return PodTraits.isRequired(hook)
        && !pods.isEmpty()
        && pods.stream()
            .allMatch(pod -> !KubeWorkload.isMirror(pod) && !resources(state, hook, pod).isEmpty());
  }

  /** Returns the resources whose creation a webhook must admit before a pod starts. */
  private static List<String> resources(KubeState state, Tree hook, Tree pod) {
    return Webhooks.OF_NEW_PODS.stream()
        .filter(part ->
            new Webhooks(state.objects())
                .selects(hook, "CREATE", ApiKind.POD.resource(), part, List.of(pod)))
        .map(part -> part.isEmpty() ? "pods" : "pods/" + part)
        .toList();
  }

  private static List<Tree> rulesForNewPods(KubeState state, Tree hook) {
    return List.of(
        Tree.of(
            "operations",
            List.of("CREATE"),
            "apiGroups",
            List.of(""),
            "apiVersions",
            List.of("v1"),
            "resources",
            resources(state, hook, backends(state, hook).getFirst())));
  }

  private static List<Tree> backends(KubeState state, Tree hook) {
    return state
        .objects()
        .find(ApiKind.SERVICE, PodTraits.serviceKey(hook))
        .filter(service -> service.has("spec.selector"))
        .map(service ->
            state
                .objects()
                .selected(
                    ApiKind.POD,
                    service.namespace(),
                    Selector.ofLabels(service.tree("spec.selector"))))
        .orElse(List.of())
        .stream()
        .filter(Pods::isActive)
        .toList();
  }

  /**
   * A copy has no webhooks. These get only the rule for new pods, so that the trial's own commands
   * pass.
   */
  private static List<String> install(KubeState state, Tree configuration, List<Tree> hooks) {
    List<Tree> reduced =
        hooks.stream()
            .map(hook ->
                hook.put("rules", rulesForNewPods(state, hook)).put("matchConditions", null))
            .toList();
    Tree named = ApiKind.of(configuration).orElseThrow().named("", configuration.name());
    return List.of("apply", "-f", "-", "<<<", named.put("webhooks", reduced).toString());
  }

  private static Remedy exempt(Tree configuration, List<Tree> hooks) {
    var patches = new ArrayList<Tree>();
    Tree exception = Tree.EMPTY;
    for (Tree hook : hooks) {
      exception =
          Tree.of(
              "key",
              "kubernetes.io/metadata.name",
              "operator",
              "NotIn",
              "values",
              List.of(hook.text("clientConfig.service.namespace")));
      patches.add(
          Tree.of(
              "name",
              hook.text("name"),
              "namespaceSelector",
              hook.tree("namespaceSelector").plus("matchExpressions", exception)));
    }
    return KubectlRemedies.patch(
            configuration,
            Tree.of("webhooks", patches),
            "add %s to namespaceSelector.matchExpressions of %s"
                .formatted(
                    exception, Prose.list(hooks.stream().map(hook -> hook.text("name")).toList())))
        .provided("The webhook then sees nothing in its own namespace.");
  }
}
