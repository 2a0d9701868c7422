package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.control.VolumeMatching;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.PlacementModel;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.advice.survive.Losses;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.DefaultCluster;
import dev.swarmsim.simulator.kube.imported.GrowingGroups;
import dev.swarmsim.simulator.kube.imported.ImportedKinds;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster as the rules read it, with what several of them compute. Not thread-safe. */
final class AuditedKube {
  /** The subject of a weakness of the whole cluster. */
  static final String SUBJECT = "cluster";

  private static final List<ApiKind> WEBHOOKS =
      List.of(ApiKind.MUTATING_WEBHOOKS, ApiKind.VALIDATING_WEBHOOKS);

  private final KubeState state;
  private final KubeUnknowns unknowns;
  private final Optional<ClusterCapture> imported;
  private final boolean ownNodes;
  private final List<Tree> liveNodes;
  private final List<Loss<Tree>> zones;
  private final Map<String, Tree> webhooks = new TreeMap<>();
  private final Map<String, Long> namesakes;
  private final Map<Tree, List<Tree>> eligible = new HashMap<>();
  private final List<KubeWorkload> lasting;
  private final List<String> groups;
  private PlacementModel model;

  /**
   * @param labels the labels whose nodes fail together
   * @param applied the configurations of webhooks in the manifests, which the copy lacks
   */
  AuditedKube(KubeRehearsal run, List<String> labels, List<Tree> applied) {
    this.state = run.state();
    this.unknowns = run.unknowns();
    this.imported = ClusterFile.of(run.scenario()).map(ClusterFile::capture);
    this.groups =
        ClusterFile.of(run.scenario()).map(file -> file.groups().growing()).orElse(List.of());
    this.ownNodes = imported.filter(DefaultCluster::is).isEmpty();
    this.liveNodes = state.nodes().stream().filter(state::isUp).toList();
    // A label that has the same value everywhere separates nothing.
    this.zones =
        Losses.singles(state, labels).stream()
            .filter(loss -> !isNode(loss) && loss.nodes().size() < liveNodes.size())
            .toList();
    // Where the copy has placed the pods that were not saved says nothing of the real ones.
    Predicate<Tree> isSaved =
        object -> ClusterFile.of(run.scenario()).orElseThrow().hasUid(object.uid());
    this.lasting =
        lasting(state)
            .filter(one ->
                unknowns.unread().knows(ApiKind.POD, one.namespace())
                    || !isSaved.test(state.object(one))
                    || state.pods(one).stream().allMatch(isSaved))
            .toList();
    this.namesakes =
        state.workloads().stream()
            .filter(state::isSteady)
            .collect(Collectors.groupingBy(KubeWorkload::label, Collectors.counting()));
    Stream.of(
            WEBHOOKS.stream().flatMap(kind -> imported(kind).stream()),
            applied.stream(),
            WEBHOOKS.stream().flatMap(kind -> state.objects().all(kind).stream()))
        .flatMap(Function.identity())
        .forEachOrdered(one -> webhooks.put(one.text("kind") + "/" + one.name(), one));
  }

  static boolean isNode(Loss<Tree> loss) {
    return loss.unit().equals(Loss.NODE);
  }

  /** Returns "on w1" or "in zone=a". */
  static String at(Loss<Tree> loss) {
    return (isNode(loss) ? "on " : "in ") + loss.name();
  }

  KubeState state() {
    return state;
  }

  KubeUnknowns unknowns() {
    return unknowns;
  }

  /** Returns the objects of a kind as they were imported. */
  List<Tree> imported(ApiKind kind) {
    return imported.map(capture -> capture.all(kind)).orElse(List.of());
  }

  /** Returns whether the nodes are the user's, and not those of the default cluster. */
  boolean hasOwnNodes() {
    return ownNodes;
  }

  /**
   * Returns whether the copy would have the workload that a service, a budget or an autoscaler
   * refers to.
   */
  boolean knowsTargetOf(Tree object) {
    return ownNodes
        ? Stream.concat(Stream.of(ApiKind.POD), KubeWorkload.KINDS.stream())
            .allMatch(kind -> unknowns.unread().knows(kind, object.namespace()))
        : OutsideReferences.isMistake(state, object);
  }

  /** Returns the date of the import, in nanoseconds since 1970. */
  long importedNanos() {
    return imported
        .map(capture -> TimeUnit.SECONDS.toNanos(capture.captured().getEpochSecond()))
        .orElse(0L);
  }

  /**
   * Returns the configurations of webhooks, of which the copy has only those that a trial has
   * added.
   */
  Collection<Tree> webhooks() {
    return webhooks.values();
  }

  PlacementModel model() {
    if (model == null) {
      model = new PlacementModel(state.objects());
    }
    return model;
  }

  List<Tree> liveNodes() {
    return liveNodes;
  }

  /** Returns the groups of nodes that fail together. */
  List<Loss<Tree>> zones() {
    return zones;
  }

  Loss<Tree> lossOf(Tree node) {
    return new Loss<>(Loss.NODE, List.of(node.name()), List.of(node));
  }

  /** Returns whether the cluster can still be changed after a failure. */
  boolean keepsQuorum(Loss<Tree> loss) {
    return controlPlanesIn(loss) <= state.spareManagers();
  }

  long controlPlanesIn(Loss<Tree> loss) {
    return loss.nodes().stream()
        .filter(node -> state.controlPlanes().contains(node.name()))
        .count();
  }

  /** Returns a workload's name in ids, with its kind if another has the same name. */
  String subject(KubeWorkload workload) {
    return subject(workload.subject());
  }

  String subject(Harm.Subject subject) {
    return subject.name()
        + (namesakes.getOrDefault(subject.name(), 0L) > 1 ? "." + subject.kind() : "");
  }

  /** Returns the workloads whose pods are meant to keep running. */
  Stream<KubeWorkload> lasting() {
    return lasting.stream();
  }

  private static Stream<KubeWorkload> lasting(KubeState state) {
    return state.workloads().stream()
        .filter(state::isSteady)
        .filter(one ->
            state.pods(one).stream()
                .noneMatch(pod ->
                    PlacementModel.isPlaceholder(pod)
                        || (one.is(ApiKind.POD)
                            && !pod.text("spec.restartPolicy").equals("Always"))));
  }

  /** Applies a rule to each lasting workload that has a ready pod and is no daemon set. */
  Stream<Weakness> eachRunning(BiFunction<AuditedKube, KubeWorkload, Optional<Weakness>> rule) {
    return lasting()
        .filter(one -> !one.is(ApiKind.DAEMON_SET) && !state.ready(one).isEmpty())
        .flatMap(one -> rule.apply(this, one).stream());
  }

  /** Returns one of the ready pods of a workload. */
  Tree sample(KubeWorkload workload) {
    return state.ready(workload).getFirst();
  }

  /** Returns the nodes of a workload's ready pods. */
  List<Tree> places(KubeWorkload workload) {
    return state.ready(workload).stream().map(Pods::node).distinct().map(state::node).toList();
  }

  /** Returns the live nodes that take new pods with the tolerations of this one. */
  List<Tree> open(Tree pod) {
    return liveNodes.stream()
        .filter(node ->
            !node.flag("spec.unschedulable")
                && Nodes.tolerates(pod.tree("spec"), Nodes.taints(node)))
        .toList();
  }

  /** Returns the nodes that could run a pod if they had room and its volumes. */
  List<Tree> eligible(Tree pod) {
    return eligible.computeIfAbsent(
        selectors(pod),
        spec -> open(pod).stream().filter(node -> Nodes.isSelected(spec, node)).toList());
  }

  /** Returns the part of a pod's spec that decides which nodes are eligible. */
  static Tree selectors(Tree pod) {
    return Tree.of(
            "tolerations", pod.at("spec.tolerations"), "nodeSelector", pod.at("spec.nodeSelector"))
        .with(Nodes.REQUIRED_AFFINITY, pod.at("spec." + Nodes.REQUIRED_AFFINITY));
  }

  /** Returns the nodes that could run a pod if they had room. */
  List<Tree> reachable(Tree pod) {
    List<Tree> volumes = state.volumes(pod);
    return volumes.isEmpty()
        ? eligible(pod)
        : eligible(pod).stream()
            .filter(node -> volumes.stream().allMatch(volume -> isAt(volume, node)))
            .toList();
  }

  /** An older volume names its zones in a label. */
  private static boolean isAt(Tree volume, Tree node) {
    String zones = Nodes.topology(volume, "zone");
    return VolumeMatching.isAt(volume, node)
        && (zones.isEmpty()
            || List.of(zones.split("__", -1)).contains(Nodes.topology(node, "zone")));
  }

  /** Returns the smallest failure that takes all of these nodes, if the cluster has others. */
  Optional<Loss<Tree>> covering(List<Tree> nodes) {
    Set<String> names = nodes.stream().map(Tree::name).collect(Collectors.toSet());
    if (names.isEmpty() || liveNodes.size() == 1) {
      return Optional.empty();
    }
    return names.size() == 1
        ? Optional.of(lossOf(nodes.getFirst()))
        : zones.stream()
            .filter(zone -> covers(zone, nodes))
            .min(Comparator.comparingInt(zone -> zone.nodes().size()));
  }

  static boolean covers(Loss<Tree> loss, List<Tree> nodes) {
    if (isNode(loss)) {
      return nodes.stream().allMatch(node -> node.name().equals(loss.name()));
    }
    Set<String> lost = loss.nodes().stream().map(Tree::name).collect(Collectors.toSet());
    return nodes.stream().map(Tree::name).allMatch(lost::contains);
  }

  /** Returns the failure that takes all ready pods of a workload, which could run elsewhere. */
  Optional<Loss<Tree>> commonPlace(KubeWorkload workload) {
    return covering(places(workload))
        .filter(
            loss -> state.ready(workload).stream().anyMatch(pod -> !covers(loss, reachable(pod))));
  }

  /** Returns what may find a node for a pod that has none on the copy. */
  List<String> placementDoubts(Tree pod, Collection<String> lostZones) {
    return unknowns.ofPending(state, pod, lostZones).stream().toList();
  }

  /** Returns the doubts about some kinds, as far as the namespaces with pods have them. */
  List<String> unread(ApiKind... kinds) {
    return Stream.of(kinds)
        .flatMap(kind ->
            kind == ApiKind.POD || !kind.isNamespaced() || lasting.isEmpty()
                ? unknowns.unread().anywhere(kind).stream()
                : lasting()
                    .map(KubeWorkload::namespace)
                    .distinct()
                    .flatMap(namespace -> unknowns.unread().in(namespace, kind).stream())
                    .limit(1))
        .toList();
  }

  /**
   * Returns whether a node group is assumed to grow, and has nodes for a pod. The everyday events
   * then show whether that is enough.
   */
  boolean growsFor(Tree pod) {
    return groups.stream()
        .anyMatch(
            label -> eligible(pod).stream().anyMatch(node -> GrowingGroups.isMember(node, label)));
  }

  /** Returns the object that a weakness is about; empty if it has none. */
  Tree objectOf(Weakness weakness) {
    String subject = weakness.subject();
    if (weakness.rule() == KubeAuditRule.WEBHOOK_DEADLOCK) {
      return webhooks.getOrDefault(
          Prose.capitalized(subject).replace("/", "WebhookConfiguration/"), Tree.EMPTY);
    } else if (weakness.rule() == KubeAuditRule.DRAIN_BLOCKED) {
      return state.objects().find(ApiKind.BUDGET, subject).orElse(Tree.EMPTY);
    }
    int dot = subject.lastIndexOf('.');
    return Stream.concat(KubeWorkload.KINDS.stream(), Stream.of(ApiKind.POD, ApiKind.CLAIM))
        .flatMap(kind -> state.objects().find(kind, subject).stream())
        .findFirst()
        .or(() ->
            ImportedKinds.named(
                    subject
                        .substring(dot + 1)
                        .replace("budget", "pdb")
                        .replace("autoscaler", "hpa")
                        .replace("claim", "pvc"))
                .filter(_ -> dot > 0)
                .flatMap(kind -> state.objects().find(kind, subject.substring(0, dot))))
        .orElse(Tree.EMPTY);
  }

  /** Returns the object that a command of {@link KubectlRemedies} names; empty if it names none. */
  Tree target(List<String> words) {
    String[] named = words.get(words.getFirst().equals("rollout") ? 2 : 1).split("/", 2);
    String namespace = words.contains("-n") ? words.get(words.indexOf("-n") + 1) : "";
    return ImportedKinds.named(named[0])
        .filter(_ -> named.length == 2)
        .map(kind ->
            state
                .objects()
                .find(kind, namespace, named[1])
                .orElseGet(() -> webhooks.getOrDefault(kind.kind() + "/" + named[1], Tree.EMPTY)))
        .orElse(Tree.EMPTY);
  }

  /** Returns the zones that a failure takes, in which no node can be added. */
  List<String> lostZones(Loss<Tree> loss) {
    List<String> touched =
        loss.nodes().stream()
            .flatMap(node -> state.label(node, "zone").stream())
            .distinct()
            .toList();
    return isNode(loss)
        ? List.of()
        : touched.stream()
            .filter(zone ->
                covers(
                    loss,
                    liveNodes.stream()
                        .filter(node -> state.label(node, "zone").equals(Optional.of(zone)))
                        .toList()))
            .toList();
  }

  /** Returns the doubt about any shortage of room in the default cluster. */
  List<String> nodeDoubts() {
    return ownNodes ? List.of() : List.of("your nodes, for which the default cluster stands in");
  }
}
