package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.NodeObstacle;
import dev.swarmsim.kubernetes.scheduling.PlacementModel;
import dev.swarmsim.kubernetes.scheduling.PodScheduler;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.Aftermath;
import dev.swarmsim.simulator.advice.audit.Event;
import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.Weakness;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.survive.Loss;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds failures after which the other nodes have no room for the lost pods. Which pods stay
 * pending is chance, so the subject is the kind of failure, and its worst case is played.
 */
final class NoRoomRule {
  private static final int MAX_SHRUNK = 3;

  private NoRoomRule() {}

  private record Overflow(Loss<Tree> loss, List<PlacementModel.Unplaced> pods) {}

  static Stream<Weakness> find(AuditedKube cluster) {
    var byUnit = new LinkedHashMap<String, List<Overflow>>();
    Predicate<PlacementModel.Unplaced> counts =
        one -> one.lacksRoom() && !cluster.growsFor(one.pod());
    Stream<Loss<Tree>> ofNodes = cluster.liveNodes().stream().map(cluster::lossOf);
    for (Loss<Tree> loss : Stream.concat(ofNodes, cluster.zones().stream()).toList()) {
      if (!cluster.hasOwnNodes() || !cluster.keepsQuorum(loss)) {
        continue;
      }
      PlacementModel model = cluster.model();
      List<PlacementModel.Unplaced> pods =
          model.without(
              loss.nodes(), PodTraits::isReplaced, all -> all.stream().filter(counts).toList());
      if (!pods.isEmpty()) {
        byUnit.computeIfAbsent(loss.unit(), _ -> new ArrayList<>()).add(new Overflow(loss, pods));
      }
    }
    return byUnit.values().stream().map(all -> weakness(cluster, all));
  }

  private static Weakness weakness(AuditedKube cluster, List<Overflow> all) {
    Overflow worst = Collections.max(all, Comparator.comparingInt(one -> one.pods().size()));
    Loss<Tree> loss = worst.loss();
    List<String> others =
        all.stream()
            .map(one -> one.loss().name())
            .filter(name -> !name.equals(loss.name()))
            .toList();
    List<List<String>> doubts =
        worst.pods().stream()
            .map(one -> cluster.placementDoubts(one.pod(), cluster.lostZones(loss)))
            .toList();
    var names = new TreeSet<String>();
    worst.pods().forEach(one -> names.add(cluster.state().workload(one.pod()).label()));
    String also = others.isEmpty() ? "" : " Room is also short without " + Prose.list(others) + ".";
    String text =
        "Without %s, the other nodes have no room for about %s, of %s.%s"
            .formatted(
                loss.name(), Prose.count(worst.pods().size(), "pod"), Prose.list(names), also);
    Severity severity = AuditedKube.isNode(loss) ? Severity.HIGH : Severity.MEDIUM;
    Weakness.Trial trial = Event.loss(loss, Tree::name).shows(NoRoomRule::harm);
    return new Weakness(KubeAuditRule.NO_ROOM, severity, loss.unit(), text, trial)
        .curedBy(() -> remedies(cluster, worst))
        .advising("Or add a node.")
        .dependingOn(doubts.contains(List.of()) ? List.of() : doubts.getFirst());
  }

  private static Optional<String> harm(Aftermath run) {
    var after = (KubeState) run.after();
    var model = new PlacementModel(after.objects());
    Predicate<Tree> lacksRoom =
        pod ->
            !PlacementModel.isPlaceholder(pod)
                && model.refusal(pod).filter(PlacementModel.Unplaced::lacksRoom).isPresent();
    return after.workloads().stream()
        .filter(workload -> after.pending(workload).stream().limit(1).anyMatch(lacksRoom))
        .flatMap(workload -> run.shortage(workload.subject()).stream())
        .findFirst();
  }

  /**
   * Lowers the requests of the largest consumers of what is scarce, by as little as the model
   * accepts.
   */
  private static List<Remedy> remedies(AuditedKube cluster, Overflow overflow) {
    KubeState state = cluster.state();
    var remedies = new ArrayList<>(KubectlRemedies.uncordon(cluster).toList());
    Optional<String> scarce =
        NodeObstacle.scarceResource(String.join(",", overflow.pods().getFirst().reasons()));
    if (scarce.isEmpty()) {
      return remedies;
    }
    String resource = scarce.get();
    Set<String> usable =
        cluster.eligible(overflow.pods().getFirst().pod()).stream()
            .map(Tree::name)
            .collect(Collectors.toSet());
    ToLongFunction<KubeWorkload> use =
        one ->
            state.ready(one).stream()
                .filter(pod -> usable.contains(Pods.node(pod)))
                .map(pod -> Pods.resources(pod, "requests").getOrDefault(resource, Quantity.ZERO))
                .mapToLong(Quantity::millis)
                .sum();
    List<KubeWorkload> largest =
        cluster
            .lasting()
            .filter(one -> one.is(ApiKind.DEPLOYMENT))
            .filter(one -> KubectlRemedies.requestLess(state.object(one), resource, 50).isPresent())
            .sorted(Comparator.comparingLong(use).reversed())
            .limit(MAX_SHRUNK)
            .toList();
    for (int percent : List.of(75, 50, 25)) {
      IntStream.rangeClosed(1, largest.size())
          .mapToObj(count -> largest.subList(0, count))
          .filter(some -> fits(cluster, overflow.loss(), some, resource, percent))
          .findFirst()
          .ifPresent(some -> remedies.add(shrink(cluster, some, resource, percent)));
    }
    return remedies;
  }

  private static Remedy shrink(
      AuditedKube cluster, List<KubeWorkload> workloads, String resource, int percent) {
    var parts = new ArrayList<Remedy>();
    for (KubeWorkload one : workloads) {
      Tree object = cluster.state().object(one);
      Remedy less = KubectlRemedies.requestLess(object, resource, percent).orElseThrow();
      parts.add(less.changing(cluster.subject(one)));
    }
    String source = parts.stream().map(Remedy::source).collect(Collectors.joining("; in that "));
    return parts.stream().reduce(Remedy::then).orElseThrow().inSource(source);
  }

  private static boolean fits(
      AuditedKube cluster,
      Loss<Tree> loss,
      List<KubeWorkload> shrunk,
      String resource,
      int percent) {
    KubeState state = cluster.state();
    var objects = new ObjectCache();
    PodScheduler.KINDS.forEach(kind ->
        state.objects().unsorted(kind).forEach(one -> objects.put(kind, kind.key(one), one)));
    String path = "resources.requests." + resource;
    for (Tree pod : shrunk.stream().flatMap(one -> state.pods(one).stream()).toList()) {
      Tree smaller = pod.edit("spec.containers", one -> scaled(one, path, percent));
      objects.put(ApiKind.POD, pod.key(), smaller.without("status.containerStatuses"));
    }
    return new PlacementModel(objects)
        .without(
            loss.nodes(),
            PodTraits::isReplaced,
            unplaced -> unplaced.stream().noneMatch(PlacementModel.Unplaced::lacksRoom));
  }

  private static Tree scaled(Tree container, String path, int percent) {
    if (!container.has(path)) {
      return container;
    }
    long millis = Quantity.parse(container.text(path)).millis() * percent / 100;
    return container.with(path, Quantity.ofMillis(millis).toString());
  }
}
