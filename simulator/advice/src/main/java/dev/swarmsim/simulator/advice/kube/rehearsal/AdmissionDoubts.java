package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.apiserver.Webhooks;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.security.PodSecurity;
import dev.swarmsim.simulator.advice.assumption.AssumptionForm;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the webhooks and admission policies that a result depends on.
 *
 * <p>One that selects a write of kubectl may reject or change it. One that selects a new pod is
 * assumed to admit it if it has admitted a pod of the same template, as long as it can be called
 * and what it added to that pod would not change the new one's place.
 */
final class AdmissionDoubts {
  private static final List<ApiKind> KINDS =
      List.of(ApiKind.MUTATING_WEBHOOKS, ApiKind.VALIDATING_WEBHOOKS, ApiKind.ADMISSION_POLICY);

  private static final List<String> PLACEMENT =
      List.of(
          "spec.nodeSelector",
          "spec.affinity",
          "spec.tolerations",
          "spec.topologySpreadConstraints",
          "spec.schedulerName",
          "spec.priority");

  private final Optional<ClusterCapture> capture;
  private final UserAssumptions assumptions;
  private final UnreadKinds unread;

  /** The newest imported pod of each template; filled when it is first used. */
  private final Map<List<String>, Tree> newest = new HashMap<>();

  /**
   * A webhook or a policy.
   *
   * @param rules a webhook, or a policy's constraints in that form
   */
  private record Gate(ApiKind kind, String name, Tree rules, String created) {
    String doubt(String clause) {
      return (kind == ApiKind.ADMISSION_POLICY ? "the admission policy " : "the webhook ")
          + name
          + ", which "
          + clause;
    }
  }

  AdmissionDoubts(
      Optional<ClusterCapture> capture, UserAssumptions assumptions, UnreadKinds unread) {
    this.assumptions = assumptions;
    this.unread = unread;
    this.capture = capture;
  }

  private List<Gate> gates(KubeState state) {
    var gates = new ArrayList<Gate>();
    for (ApiKind kind : KINDS) {
      for (Tree object :
          capture
              .map(known -> known.all(kind))
              .orElseGet(() -> List.copyOf(state.objects().all(kind)))) {
        String created = object.text("metadata.creationTimestamp");
        if (kind == ApiKind.ADMISSION_POLICY) {
          Tree constraints = object.tree("spec.matchConstraints");
          gates.add(
              new Gate(
                  kind,
                  object.name(),
                  constraints.put("rules", constraints.get("resourceRules")),
                  created));
        }
        object
            .trees("webhooks")
            .forEach(hook -> gates.add(new Gate(kind, hook.text("name"), hook, created)));
      }
    }
    return gates;
  }

  private List<String> unread() {
    return unread.anywhere(KINDS.toArray(ApiKind[]::new));
  }

  /** Returns the doubt about a gate, unless the user assumes that it admits everything as it is. */
  private Optional<String> doubt(Gate gate, String clause) {
    return assumptions.doubt(
        gate.doubt(clause),
        gate.kind() == ApiKind.ADMISSION_POLICY ? AssumptionForm.POLICY : AssumptionForm.WEBHOOK,
        gate.name());
  }

  private boolean selects(
      KubeState state,
      Gate gate,
      String operation,
      ApiKind kind,
      String subresource,
      List<Tree> versions) {
    // A missing selector selects everything, and so must one whose labels are unknown.
    Tree rules =
        gate.rules()
            .withDefault("objectSelector", Tree.EMPTY)
            .withDefault("namespaceSelector", Tree.EMPTY);
    boolean labelsKnown =
        capture
            .map(known -> known.knows(ApiKind.NAMESPACE, versions.getFirst().namespace()))
            .orElse(true);
    return new Webhooks(state.objects())
        .selects(
            labelsKnown ? rules : rules.put("namespaceSelector", Tree.EMPTY),
            operation,
            kind.resource(),
            subresource,
            versions);
  }

  List<String> ofWrite(KubeState state, UserWrite write) {
    ApiRequest request = write.request();
    var doubts = new ArrayList<>(unread());
    String operation =
        switch (request.verb()) {
          case CREATE -> "CREATE";
          case DELETE, DELETE_COLLECTION -> "DELETE";
          case GET, LIST, UPDATE, PATCH -> "UPDATE";
        };
    Tree written =
        request.verb() == ApiRequest.Verb.CREATE ? request.tree() : write.result().body();
    List<Tree> versions =
        Stream.of(write.before(), written).filter(one -> !one.name().isEmpty()).toList();
    for (Gate gate : versions.isEmpty() ? List.<Gate>of() : gates(state)) {
      if (selects(state, gate, operation, request.kind(), request.subresource(), versions)) {
        doubt(
                gate,
                write.isEviction()
                    ? "may reject evictions"
                    : "may reject %sthe writes of %s"
                        .formatted(
                            gate.kind() == ApiKind.MUTATING_WEBHOOKS ? "or change " : "",
                            request.kind().plural()))
            .ifPresent(doubts::add);
      } else if (write.isEviction() && selects(state, gate, "DELETE", ApiKind.POD, "", versions)) {
        doubt(gate, "may reject the deletion of pods").ifPresent(doubts::add);
      }
    }
    return doubts;
  }

  /** Returns the webhooks that have given a pod's predecessors other rules for their placement. */
  List<String> ofPending(KubeState state, Tree pod) {
    return predecessor(pod).filter(old -> isPlacedOtherwise(old, pod)).stream()
        .flatMap(_ -> gates(state).stream())
        .filter(gate ->
            gate.kind() == ApiKind.MUTATING_WEBHOOKS
                && selects(state, gate, "CREATE", ApiKind.POD, "", List.of(pod)))
        .flatMap(gate -> doubt(gate, "may change where pods fit").stream())
        .toList();
  }

  Set<String> ofNewPods(
      KubeState before,
      Map<KubeWorkload, List<Tree>> created,
      Function<String, Collection<Tree>> podsOn,
      Predicate<KubeWorkload> interrupted) {
    var doubts = new TreeSet<String>();
    List<Tree> pods = created.values().stream().flatMap(List::stream).toList();
    if (!pods.isEmpty()) {
      doubts.addAll(unread());
    }
    if (pods.stream()
        .flatMap(pod -> predecessor(pod).stream())
        .anyMatch(old -> violates(before, old.namespace(), old))) {
      doubts.add("what is added to new pods, with which the earlier ones violate Pod Security");
    }
    for (Gate gate : gates(before)) {
      for (Tree pod : pods) {
        if (Webhooks.OF_NEW_PODS.stream()
            .noneMatch(part -> selects(before, gate, "CREATE", ApiKind.POD, part, List.of(pod)))) {
          continue;
        }
        Optional<Tree> old =
            predecessor(pod)
                .filter(
                    one -> one.text("metadata.creationTimestamp").compareTo(gate.created()) >= 0);
        // A cluster that was not imported has its webhooks, and plays their failures itself.
        if (capture.isPresent() && cannotBeCalled(before, gate, interrupted)) {
          String outage = gate.doubt("rejects new pods while it has no ready pod itself");
          boolean ownPod =
              before
                  .objects()
                  .find(
                      ApiKind.SERVICE,
                      gate.rules().text("clientConfig.service.namespace"),
                      gate.rules().text("clientConfig.service.name"))
                  .filter(service ->
                      service.namespace().equals(pod.namespace())
                          && Selector.ofLabels(service.tree("spec.selector")).matches(pod.labels()))
                  .isPresent();
          doubts.add(
              ownPod
                  ? assumptions.likelyHarm(
                      outage,
                      "The webhook " + gate.name() + " rejects its own new pod, and stays down.")
                  : outage);
        } else if (old.isEmpty()
            && (capture.isPresent()
                || before
                    .objects()
                    .ownedBy(ApiKind.POD, Owners.controller(pod).text("uid"))
                    .stream()
                    .noneMatch(one -> template(one).equals(template(pod))))) {
          doubt(gate, "has not seen pods like the new ones").ifPresent(doubts::add);
        } else if (gate.kind() == ApiKind.MUTATING_WEBHOOKS
            && old.isPresent()
            && (isPlacedOtherwise(old.get(), pod) || isOverfull(before, pod, podsOn))) {
          doubt(gate, "may change where pods fit").ifPresent(doubts::add);
        }
      }
    }
    return doubts;
  }

  /** A webhook, or a plug-in as in OpenShift, may add the settings that a template lacks. */
  Optional<String> ofRejection(KubeState state, KubeWorkload workload) {
    String namespace = workload.namespace();
    if (capture.isEmpty()
        || !violates(state, namespace, state.object(workload).tree("spec.template"))) {
      return Optional.empty();
    }
    return capture.get().all(ApiKind.POD).stream()
        .filter(pod -> pod.namespace().equals(namespace) && !violates(state, namespace, pod))
        .filter(pod -> violates(state, namespace, importedTemplate(pod)))
        .findAny()
        .map(_ -> "what is added to new pods, with which the earlier ones pass Pod Security");
  }

  /** Returns the template from which an imported pod was created; empty if it is unknown. */
  Tree importedTemplate(Tree pod) {
    Tree owner = Owners.controller(pod);
    String revision = pod.labels().value("controller-revision-hash");
    ClusterCapture known = capture.orElseThrow();
    return (revision.isEmpty()
            ? ApiKind.of(owner).stream()
                .flatMap(kind -> known.all(kind).stream())
                .filter(one -> one.uid().equals(owner.text("uid")))
            : known.all(ApiKind.CONTROLLER_REVISION).stream()
                .filter(one ->
                    Owners.controller(one).text("uid").equals(owner.text("uid"))
                        && one.name().endsWith(revision))
                .map(one -> one.tree("data")))
        .findFirst()
        .orElse(Tree.EMPTY)
        .tree("spec.template");
  }

  private static boolean violates(KubeState state, String namespace, Tree pod) {
    return new PodSecurity(state.objects()).rejection(namespace, pod).isPresent();
  }

  private static boolean cannotBeCalled(
      KubeState before, Gate gate, Predicate<KubeWorkload> interrupted) {
    Tree reference = gate.rules().tree("clientConfig.service");
    if (reference.isEmpty() || gate.rules().text("failurePolicy").equals("Ignore")) {
      return false;
    }
    Optional<Tree> service =
        before.objects().find(ApiKind.SERVICE, reference.text("namespace"), reference.text("name"));
    return service
        .map(one ->
            one.has("spec.selector")
                && before
                    .objects()
                    .selected(
                        ApiKind.POD, one.namespace(), Selector.ofLabels(one.tree("spec.selector")))
                    .stream()
                    .filter(before::serves)
                    .map(before::workload)
                    .allMatch(interrupted))
        .orElse(true);
  }

  /** Returns the newest imported pod with the template of another. */
  private Optional<Tree> predecessor(Tree pod) {
    if (newest.isEmpty()) {
      capture.stream()
          .flatMap(known -> known.all(ApiKind.POD).stream())
          .sorted(Comparator.comparing(one -> one.text("metadata.creationTimestamp")))
          .forEachOrdered(one -> newest.put(template(one), one));
    }
    return Optional.ofNullable(newest.get(template(pod)));
  }

  private static List<String> template(Tree pod) {
    return List.of(
        Owners.controller(pod).text("uid", pod.uid()),
        pod.labels().value("controller-revision-hash"));
  }

  /** The affinity of a daemon set's pod names its node. */
  private static boolean isPlacedOtherwise(Tree old, Tree pod) {
    return !ApiKind.DAEMON_SET.controls(pod)
        && PLACEMENT.stream().anyMatch(path -> !Objects.equals(old.at(path), pod.at(path)));
  }

  /**
   * Returns whether a pod's node lacks room if its pods request what their predecessors did, as
   * with a sidecar.
   */
  private boolean isOverfull(
      KubeState before, Tree pod, Function<String, Collection<Tree>> podsOn) {
    Tree room =
        before
            .objects()
            .find(ApiKind.NODE, "", Pods.node(pod))
            .orElse(Tree.EMPTY)
            .tree("status.allocatable");
    var requested = new TreeMap<String, Quantity>();
    if (!room.isEmpty()) {
      podsOn.apply(Pods.node(pod)).stream()
          .filter(Pods::isActive)
          .map(one ->
              before
                  .objects()
                  .find(ApiKind.POD, one.key())
                  .filter(same -> same.uid().equals(one.uid()))
                  .or(() -> predecessor(one))
                  .orElse(one))
          .forEach(one ->
              Pods.resources(one, "requests")
                  .forEach((name, amount) -> requested.merge(name, amount, Quantity::plus)));
    }
    return requested.entrySet().stream()
        .anyMatch(sum ->
            room.get(sum.getKey()) == null
                ? sum.getValue().millis() > 0
                : sum.getValue().compareTo(Quantity.parse(room.value(sum.getKey()))) > 0);
  }
}
