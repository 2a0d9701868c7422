package dev.swarmsim.simulator.kube.rehearsal;

import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.AbsentPart;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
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
  private final AdmissionDoubts admission;

  private KubeUnknowns(Optional<ClusterFile> file) {
    this.file = file;
    this.admission = new AdmissionDoubts(file.map(ClusterFile::capture));
  }

  /**
   * Returns the unknowns of a scenario's cluster. One that was not imported has only its webhooks.
   */
  public static KubeUnknowns of(ScenarioSpec cluster) {
    return new KubeUnknowns(ClusterFile.of(cluster));
  }

  /** Returns whether the copy has all objects of a kind. */
  public boolean knows(ApiKind kind) {
    return file.map(known -> known.capture().knows(kind)).orElse(true);
  }

  /** Returns a doubt for each of these kinds that was not read. */
  public List<String> unread(ApiKind... kinds) {
    return Stream.of(kinds).filter(kind -> !knows(kind)).map(KubeUnknowns::notRead).toList();
  }

  static String notRead(ApiKind kind) {
    return "the " + kind.plural() + ", which were not read";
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
        .or(() -> ofController(state, workload).filter(any -> state.pending(workload).isEmpty()))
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
      return Optional.of(controller(workload.kind()));
    }
    // Without its replica sets, a deployment is left out of the copy.
    return state.object(workload).isEmpty() && !workload.is(ApiKind.POD)
        ? unread(workload.builtIn().orElseThrow()).stream().findFirst()
        : Optional.empty();
  }

  /** Returns the controller of someone else that owns an object, and may change it. */
  public static Optional<String> ofOwner(Tree object) {
    return Optional.of(Owners.controller(object))
        .filter(owner -> !owner.isEmpty() && ApiKind.of(owner).isEmpty())
        .map(owner -> controller(ApiKind.qualifiedKind(owner)));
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
                : unread(ApiKind.CLAIM, ApiKind.VOLUME, ApiKind.STORAGE_CLASS),
            admission.ofPending(state, pod),
            file.stream()
                .flatMap(known -> known.foreignParts().nodeAutoscalers().stream())
                .filter(name -> fitsNewNode(state, pod, lostZones))
                .map(name -> "the node autoscaler " + name + ", which may add a node")
                .toList())
        .flatMap(List::stream)
        .findFirst();
  }

  /**
   * Returns whether a new node could meet a pod's selectors and reach its volumes. Node groups are
   * not read, and may be empty now, so only a tie to a host or to a lost zone rules that out.
   */
  private static boolean fitsNewNode(KubeState state, Tree pod, Collection<String> lostZones) {
    List<Predicate<Tree>> ties = new ArrayList<>();
    ties.add(node -> Nodes.isSelected(pod.tree("spec"), node));
    state.volumes(pod).forEach(volume -> ties.add(node -> VolumeMatching.isAt(volume, node)));
    boolean missingClaim =
        Pods.claims(pod).stream()
            .anyMatch(
                claim -> state.objects().find(ApiKind.CLAIM, pod.namespace(), claim).isEmpty());
    List<Tree> matching =
        state.nodes().stream()
            .filter(node -> ties.stream().allMatch(tie -> tie.test(node)))
            .toList();
    return !missingClaim
        && (matching.isEmpty()
            ? state.volumes(pod).stream()
                .noneMatch(volume -> volume.has("spec.local") || volume.has("spec.hostPath"))
            : matching.stream()
                .filter(node -> state.label(node, "zone").filter(lostZones::contains).isEmpty())
                .map(node -> node.with("metadata.name", "new").withLabel(Nodes.HOSTNAME, "new"))
                .anyMatch(twin -> ties.stream().allMatch(tie -> tie.test(twin))));
  }

  /** Returns why a pod that blocks a drain on the copy may not do so in the real cluster. */
  public Optional<String> ofBlocker(KubeState state, NodeDrain.Blocker blocker) {
    Tree pod = blocker.pod();
    KubeWorkload workload = state.workload(pod);
    if (pod.isDeleting()) {
      return pod.texts(Owners.FINALIZERS).stream()
          .filter(any -> state.isUp(Pods.node(pod)))
          .findFirst()
          .map(
              name ->
                  "the controller of the finalizer " + name + ", which does not run on the copy");
    }
    return blocker.budgets().size() != 1
        ? Optional.empty()
        : ofOwner(blocker.budgets().getFirst())
            .or(
                () ->
                    ofShortfall(state, workload, List.of())
                        .filter(any -> !neverAllows(state, blocker)));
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
      doubts.addAll(unread(ApiKind.BUDGET));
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
    if (!pods.isEmpty()) {
      doubts.addAll(unread(ApiKind.QUOTA, ApiKind.LIMIT_RANGE, ApiKind.NAMESPACE));
    }
    pods.forEach(pod -> doubts.addAll(absent(before, pod)));
    created.forEach((workload, own) -> doubts.addAll(ofEndpoints(before, workload)));
    if (pods.stream().anyMatch(pod -> !Pods.claims(pod).isEmpty())) {
      doubts.addAll(unread(ApiKind.CLAIM, ApiKind.VOLUME, ApiKind.STORAGE_CLASS, ApiKind.CSI_NODE));
    }
    if (pods.stream().anyMatch(pod -> pod.has("spec.runtimeClassName"))) {
      doubts.addAll(unread(ApiKind.RUNTIME_CLASS));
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
            .filter(
                one ->
                    !one.has("spec.selector")
                        && !one.has("spec.externalName")
                        && one.has("spec.ports"))
            .filter(
                one ->
                    one.name().equals(workload.name())
                        || (!one.labels().isEmpty()
                            && Selector.ofLabels(one.labels()).matches(old.getFirst().labels())))
            .map(
                one ->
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
        .filter(any -> ofController(state, workload).isPresent())
        .flatMap(known -> known.capture().all(ApiKind.POD).stream())
        .filter(pod -> Pods.isReady(pod) && state.workload(pod).equals(workload))
        .count();
  }

  /** Returns whether the file has hidden values, and no key to recognize an unchanged one. */
  public boolean lacksHashKey() {
    return file.filter(
            known -> !known.capture().hidden().canCompare() && known.text().contains("\"hidden:"))
        .isPresent();
  }

  /**
   * Returns how long a pod takes to become ready, if an imported pod of its workload shows that.
   */
  public Optional<Long> startNanos(Tree pod) {
    return file.stream()
        .flatMap(
            known ->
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
        .flatMap(
            kind ->
                Stream.concat(
                    file.stream().flatMap(known -> known.capture().all(kind).stream()),
                    state.objects().all(kind).stream()))
        .flatMap(one -> one.trees("webhooks").stream())
        .toList();
  }

  /** Returns the template from which a pod was created; empty if it is unknown. */
  public Tree templateOf(KubeState state, Tree pod) {
    return file.map(any -> admission.importedTemplate(pod))
        .filter(template -> !template.isEmpty())
        .orElseGet(() -> state.owner(pod).tree("spec.template"));
  }
}
