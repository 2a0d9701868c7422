package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.AbsentPart;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.assumption.Assumption;
import dev.swarmsim.simulator.advice.assumption.AssumptionForm;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.GrowingGroups;
import dev.swarmsim.simulator.kube.imported.StandIns;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Names what a result depends on and the copy lacks: node autoscalers, other people's controllers
 * and schedulers, webhooks, admission policies, and kinds that were not read. Each doubt is a noun
 * phrase for {@code Advice.dependingOn}. Something that no step involves raises none.
 */
public final class KubeUnknowns {
  private final Optional<ClusterFile> file;
  private final UserAssumptions assumptions;
  private final UnreadKinds unread;
  private final AdmissionDoubts admission;

  /**
   * Finds the unknowns of a scenario's cluster. One that was not imported has only its webhooks.
   */
  KubeUnknowns(ScenarioSpec cluster, UserAssumptions assumptions) {
    this.file = ClusterFile.of(cluster);
    this.assumptions = assumptions;
    this.unread = new UnreadKinds(file, assumptions);
    this.admission = new AdmissionDoubts(file.map(ClusterFile::capture), assumptions, unread);
  }

  /** Returns the kinds that were not read. */
  public UnreadKinds unread() {
    return unread;
  }

  /**
   * Returns why a workload that is short of pods on the copy may not be so in the real cluster.
   *
   * @param lostZones the zones in which no node can be added
   */
  public Optional<String> ofShortfall(
      KubeState state, KubeWorkload workload, Collection<String> lostZones) {
    return state.pending(workload).stream()
        .flatMap(pod -> ofPending(state, pod, lostZones).stream())
        .findFirst()
        .or(() -> ofController(state, workload).filter(_ -> state.pending(workload).isEmpty()))
        .or(() -> ofRejection(state, workload));
  }

  /**
   * Returns why Pod Security may admit the pods of a workload, although their template violates it.
   */
  public Optional<String> ofRejection(KubeState state, KubeWorkload workload) {
    return admission.ofRejection(state, workload);
  }

  /**
   * Returns the controller that would replace a workload's pods, if it does not run on the copy.
   */
  public Optional<String> ofController(KubeState state, KubeWorkload workload) {
    if (workload.builtIn().isEmpty()) {
      return ofReplacing(workload.kind());
    }
    if (!state.object(workload).isEmpty()
        || file.filter(known -> known.unsavedOwners().includes(workload.builtIn().get())).isEmpty()
        || workload.is(ApiKind.DAEMON_SET)) {
      return Optional.empty();
    }
    return workload.isJob() || workload.is(ApiKind.DEPLOYMENT)
        ? unread.in(workload.namespace(), workload.builtIn().get()).stream().findFirst()
        : ofReplacing(workload.kind());
  }

  /** Returns the kind of someone else's that controls an object. */
  public static Optional<String> operatorOf(Tree object) {
    return Optional.of(StandIns.ownerOf(object))
        .filter(owner -> !owner.isEmpty() && ApiKind.of(owner).isEmpty())
        .map(ApiKind::qualifiedKind);
  }

  /** Selects the assumptions that name a kind, with or without its group. */
  public static Predicate<Assumption> naming(String kind) {
    return one -> one.names(kind) || one.names(kind.replaceFirst("\\..*", ""));
  }

  /**
   * Returns the operator that owns a workload, and may delete its pods that are stuck on a lost
   * node.
   */
  public Optional<String> ofStranded(Tree workload) {
    return operatorOf(workload)
        .filter(_ -> workload.text("kind").equals(ApiKind.STATEFUL_SET.kind()))
        .flatMap(this::ofReplacing);
  }

  /** Returns the operator that owns an object, and may undo a change of it. */
  public Optional<String> ofChange(Tree object) {
    return operatorOf(object)
        .map(kind ->
            assumptions.likelyHarm(
                "the owner " + kind + ", which may undo the change",
                "The operator undoes the change; make it in the " + kind + "."));
  }

  /** Returns the operator that owns a budget, and may lift it for a drain. */
  public Optional<String> ofBudget(Tree budget) {
    return operatorOf(budget)
        .map(kind ->
            withStandIn(
                "the controller of " + kind + ", which may lift its budget",
                AssumptionForm.LIFTS.of(kind)));
  }

  /** Returns the doubt about a webhook that is meant for evictions. */
  public Optional<String> ofEvictions(Tree hook) {
    return assumptions.doubt(
        "the webhook " + hook.text("name") + ", which sees evictions and may move the pod itself",
        AssumptionForm.WEBHOOK,
        hook.text("name"));
  }

  /** Returns whether Kubernetes itself does not remove a finalizer. */
  public static boolean isForeignFinalizer(String name) {
    return !name.matches("(batch\\.)?kubernetes\\.io/.*|orphan|foregroundDeletion");
  }

  /** Returns the doubt about a finalizer of someone else. */
  public String ofFinalizer(String name) {
    String doubt = controller("the finalizer " + name);
    // The stand-in removes it only from imported objects.
    return assumptions.use(AssumptionForm.FINALIZER, one -> one.names(name))
        ? doubt
        : withStandIn(doubt, AssumptionForm.FINALIZER.of(name));
  }

  private Optional<String> ofReplacing(String kind) {
    return file.isPresent() && assumptions.use(AssumptionForm.REPLACES, naming(kind))
        ? Optional.empty()
        : Optional.of(
            withStandIn(
                kind.contains(".")
                    ? controller(kind)
                    : "the " + kind + " of some pods, which was not saved",
                AssumptionForm.REPLACES.of(kind)));
  }

  /** Only the copy of an imported cluster has stand-ins. */
  private String withStandIn(String doubt, Assumption line) {
    return file.isPresent() ? assumptions.settledBy(doubt, line) : doubt;
  }

  /** Returns whether an operator is assumed to replace a pod, even if its node is lost. */
  public boolean isReplacedByOperator(ObjectCache objects, Tree pod) {
    return file.flatMap(known -> known.operator().replacing(pod, objects))
        .filter(kind -> assumptions.use(AssumptionForm.REPLACES, naming(kind)))
        .isPresent();
  }

  /**
   * Returns the nodes that an autoscaler is assumed to add for some pods, with the pods of their
   * daemon sets.
   */
  public List<Tree> additions(ObjectCache objects, Collection<Tree> pods, Predicate<String> isUp) {
    List<Tree> added =
        file.map(known -> known.groups().additions(objects, pods, isUp)).orElse(List.of());
    added.forEach(this::noteStandIn);
    return added;
  }

  /** Counts an assumption as used if its stand-in has created a node or a pod. */
  void noteStandIn(Tree object) {
    file.flatMap(known -> known.groups().ofSpare(object.name()))
        .ifPresent(
            label -> assumptions.use(AssumptionForm.GROWS, one -> one.subjects().contains(label)));
    file.filter(known -> known.unsavedOwners().own(object) || operatorOf(object).isPresent())
        .ifPresent(_ ->
            assumptions.use(
                AssumptionForm.REPLACES, naming(StandIns.kindOf(StandIns.ownerOf(object)))));
  }

  private static String controller(String kind) {
    return "the controller of " + kind + ", which does not run on the copy";
  }

  /** Returns what may find a node for a pod that has none on the copy. */
  public Optional<String> ofPending(KubeState state, Tree pod, Collection<String> lostZones) {
    String scheduler = pod.text("spec.schedulerName");
    if (pod.has("spec.schedulingGates")) {
      return Optional.of(
          "the controller of the scheduling gate "
              + pod.trees("spec.schedulingGates").getFirst().text("name"));
    } else if (!scheduler.equals("default-scheduler")) {
      return Optional.of("the scheduler " + scheduler + ", which does not run on the copy");
    }
    return Stream.of(
            Pods.claims(pod).isEmpty()
                ? List.<String>of()
                : unread.in(pod.namespace(), ApiKind.CLAIM, ApiKind.VOLUME, ApiKind.STORAGE_CLASS),
            admission.ofPending(state, pod),
            file.stream()
                .flatMap(known -> known.foreignParts().nodeAutoscalers().stream())
                .flatMap(name -> ofAutoscaler(name, state, pod, lostZones).stream())
                .toList())
        .flatMap(List::stream)
        .findFirst();
  }

  /**
   * Returns the doubt about a new node that could meet a pod's selectors and reach its volumes.
   * Node groups are not read, and may be empty now, so only a tie to a host or to a lost zone rules
   * that out, or the user's limit for each group.
   */
  private Optional<String> ofAutoscaler(
      String name, KubeState state, Tree pod, Collection<String> lostZones) {
    String doubt = "the node autoscaler " + name + ", which may add a node";
    List<Tree> volumes = state.volumes(pod);
    Predicate<Tree> suits =
        node ->
            Nodes.isSelected(pod.tree("spec"), node)
                && volumes.stream().allMatch(volume -> VolumeMatching.isAt(volume, node));
    ClusterCapture capture = file.orElseThrow().capture();
    List<Tree> matching = capture.all(ApiKind.NODE).stream().filter(suits).toList();
    if (Pods.claims(pod).stream()
        .anyMatch(claim -> state.objects().find(ApiKind.CLAIM, pod.namespace(), claim).isEmpty())) {
      return Optional.empty();
    } else if (matching.isEmpty()) {
      return Optional.of(
              assumptions.likelyHarm(
                  doubt + " of another sort",
                  "Some pods stay pending, since no present node has their labels."))
          .filter(_ ->
              volumes.stream()
                  .noneMatch(volume -> volume.has("spec.local") || volume.has("spec.hostPath")));
    }
    return matching.stream()
        .filter(node ->
            GrowingGroups.isMember(node, "*")
                && state.label(node, "zone").filter(lostZones::contains).isEmpty())
        .filter(
            node -> suits.test(node.with("metadata.name", "new").withLabel(Nodes.HOSTNAME, "new")))
        .filter(node ->
            Nodes.tolerates(
                pod.tree("spec"),
                Nodes.taints(node).stream()
                    .filter(taint -> !taint.text("key").startsWith("node.kubernetes.io/"))
                    .toList()))
        .filter(node ->
            !assumptions.use(
                AssumptionForm.GROWS,
                one -> GrowingGroups.isMember(node, one.subjects().getFirst())))
        .findFirst()
        .map(GrowingGroups::labelOf)
        .map(label ->
            assumptions.settledBy(
                doubt + (label.equals("*") ? "" : " to " + label),
                AssumptionForm.GROWS.of(
                    label, Integer.toString(2 * GrowingGroups.members(capture, label).size()))));
  }

  /** Returns why a pod that blocks a drain on the copy may not do so in the real cluster. */
  public Optional<String> ofBlocker(KubeState state, NodeDrain.Blocker blocker) {
    Tree pod = blocker.pod();
    KubeWorkload workload = state.workload(pod);
    if (pod.isDeleting()) {
      return pod.texts(Owners.FINALIZERS).stream()
          .filter(_ -> state.isUp(Pods.node(pod)))
          .findFirst()
          .map(this::ofFinalizer);
    }
    if (blocker.budgets().size() != 1) {
      return Optional.empty();
    }
    Optional<String> shortfall =
        neverAllows(state, blocker) ? Optional.empty() : ofShortfall(state, workload, List.of());
    return shortfall.or(() -> ofBudget(blocker.budgets().getFirst()));
  }

  /** Returns whether a budget counts its pods, all are healthy, and it still allows no eviction. */
  private boolean neverAllows(KubeState state, NodeDrain.Blocker blocker) {
    Tree budget = blocker.budgets().getFirst();
    long imported =
        file.stream()
            .flatMap(known -> known.capture().all(ApiKind.BUDGET).stream())
            .filter(one -> one.uid().equals(budget.uid()))
            .mapToLong(one -> one.number("status.expectedPods"))
            .sum();
    return !Conditions.find(budget, "DisruptionAllowed").text("reason").equals("SyncFailed")
        && budget.number("status.desiredHealthy")
            >= Math.max(imported, state.desired(state.workload(blocker.pod())));
  }

  /** Returns what may reject or change a write of kubectl. */
  List<String> ofWrite(KubeState before, UserWrite write) {
    var doubts = new ArrayList<>(admission.ofWrite(before, write));
    if (write.isEviction() && Pods.isActive(write.before())) {
      doubts.addAll(unread.in(write.before().namespace(), ApiKind.BUDGET));
    } else if (write.request().kind() == ApiKind.CUSTOM) {
      doubts.add(
          "%s %s is a custom resource, and its controller does not run here"
              .formatted(write.request().option("kind"), write.label()));
    } else if (write.request().kind() == ApiKind.CLAIM
        && !write.before().tree("spec").equals(write.result().body().tree("spec"))) {
      doubts.addAll(absent(ApiKind.CLAIM, write.result().body()));
    }
    return doubts;
  }

  /**
   * Returns a doubt for each part of Kubernetes that a pod or its account relies on, and the
   * simulation lacks.
   */
  public static List<String> absent(KubeState state, Tree pod) {
    Tree account =
        state
            .objects()
            .find(ApiKind.SERVICE_ACCOUNT, pod.namespace(), pod.text("spec.serviceAccountName"))
            .orElse(Tree.EMPTY);
    return Stream.concat(
            absent(ApiKind.POD, pod).stream(), absent(ApiKind.SERVICE_ACCOUNT, account).stream())
        .toList();
  }

  private static List<String> absent(ApiKind kind, Tree object) {
    return AbsentPart.neededBy(kind, object).stream()
        .map(part -> part.subject() + ", which swarmsim does not simulate")
        .toList();
  }

  /**
   * Returns what may reject, change or hold up new pods.
   *
   * @param created the new pods of each workload, in their latest versions
   * @param podsOn returns the pods that a node has in the end
   * @param interrupted whether a workload had no ready pod at some time
   */
  public List<String> ofNewPods(
      KubeState before,
      Map<KubeWorkload, List<Tree>> created,
      Function<String, Collection<Tree>> podsOn,
      Predicate<KubeWorkload> interrupted) {
    var doubts = new TreeSet<>(admission.ofNewPods(before, created, podsOn, interrupted));
    List<Tree> pods = created.values().stream().flatMap(List::stream).toList();
    // Unsaved pods may run on any node, and take its room.
    doubts.addAll(unread.anywhere(ApiKind.POD));
    created.forEach((workload, _) -> doubts.addAll(ofEndpoints(before, workload)));
    for (Tree pod : pods) {
      doubts.addAll(absent(before, pod));
      doubts.addAll(
          unread.in(pod.namespace(), ApiKind.QUOTA, ApiKind.LIMIT_RANGE, ApiKind.NAMESPACE));
      if (!Pods.claims(pod).isEmpty()) {
        doubts.addAll(
            unread.in(
                pod.namespace(),
                ApiKind.CLAIM,
                ApiKind.VOLUME,
                ApiKind.STORAGE_CLASS,
                ApiKind.CSI_NODE));
      }
      if (pod.has("spec.runtimeClassName")) {
        doubts.addAll(unread.anywhere(ApiKind.RUNTIME_CLASS));
      }
    }
    return List.copyOf(doubts);
  }

  /**
   * No import has the endpoints of a service without a selector. If its name or labels are those of
   * a workload, they may name its old pods.
   */
  private List<String> ofEndpoints(KubeState state, KubeWorkload workload) {
    List<Tree> old =
        state.ready(workload).stream().filter(pod -> !pod.flag("spec.hostNetwork")).toList();
    return file.isEmpty() || old.isEmpty()
        ? List.of()
        : state.objects().in(ApiKind.SERVICE, workload.namespace()).stream()
            .filter(one ->
                !one.has("spec.selector") && !one.has("spec.externalName") && one.has("spec.ports"))
            .filter(one ->
                one.name().equals(workload.name())
                    || (!one.labels().isEmpty()
                        && Selector.ofLabels(one.labels()).matches(old.getFirst().labels())))
            .map(one ->
                "whatever updates the endpoints of the service "
                    + one.key()
                    + ", which has no selector")
            .toList();
  }

  /**
   * Returns how many pods the real cluster keeps of a workload whose controller does not run on the
   * copy; else 0.
   */
  public long importedPods(KubeState state, KubeWorkload workload) {
    return file.stream()
        .filter(_ -> ofController(state, workload).isPresent())
        .flatMap(known -> known.capture().all(ApiKind.POD).stream())
        .filter(pod -> Pods.isReady(pod) && state.workload(pod).equals(workload))
        .count();
  }

  /** Returns whether an object of the copy stands in for one that was not read. */
  public boolean isAssumed(Tree object) {
    return file.filter(known -> known.isAssumed(object)).isPresent();
  }

  /** Returns a doubt that will probably end badly, and records how, in a sentence. */
  public String likelyHarm(String doubt, String outcome) {
    return assumptions.likelyHarm(doubt, outcome);
  }

  /** Returns whether the file has hidden values, and no key to recognize an unchanged one. */
  public boolean lacksHashKey() {
    return file.filter(known -> !known.capture().hidden().canCompare() && known.hasHiddenValues())
        .isPresent();
  }

  /**
   * Returns how long a pod takes to become ready, if an imported pod of its workload shows that.
   */
  public Optional<Long> startNanos(Tree pod) {
    return file.stream()
        .flatMap(known ->
            pod.trees("spec.containers").stream()
                .flatMap(container -> known.programs().startNanos(pod, container).stream()))
        .max(Comparator.naturalOrder());
  }

  /** Returns the remark for a duration that includes the start of some pods of one workload. */
  public String startTime(List<Tree> pods) {
    return pods.stream().anyMatch(pod -> startNanos(pod).isPresent())
        ? "(start time measured)"
        : "(start time assumed)";
  }

  /** Returns whether a pod had a container that did not work when it was imported. */
  public boolean keepsFailing(Tree pod) {
    return file.filter(known -> known.programs().keepsFailing(pod)).isPresent();
  }

  /** Returns the webhooks of a cluster, which its copy may lack. */
  public List<Tree> webhooks(KubeState state) {
    return Stream.of(ApiKind.MUTATING_WEBHOOKS, ApiKind.VALIDATING_WEBHOOKS)
        .flatMap(kind ->
            Stream.concat(
                file.stream().flatMap(known -> known.capture().all(kind).stream()),
                state.objects().all(kind).stream()))
        .flatMap(one -> one.trees("webhooks").stream())
        .toList();
  }

  /** Returns the template from which a pod was created; empty if it is unknown. */
  public Tree templateOf(KubeState state, Tree pod) {
    return file.map(_ -> admission.importedTemplate(pod))
        .filter(template -> !template.isEmpty())
        .orElseGet(() -> state.owner(pod).tree("spec.template"));
  }
}
