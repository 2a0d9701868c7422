package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.PlacementModel;
import dev.swarmsim.kubernetes.scheduling.PodScheduler;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.audit.Remedy;
import dev.swarmsim.simulator.audit.Severity;
import dev.swarmsim.simulator.audit.Weakness;
import dev.swarmsim.simulator.kube.rehearsal.KubeMessages;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.survive.Loss;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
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
    Stream.concat(cluster.liveNodes().stream().map(cluster::lossOf), cluster.zones().stream())
        .filter(loss -> cluster.hasOwnNodes() && cluster.keepsQuorum(loss))
        .map(
            loss ->
                new Overflow(
                    loss,
                    cluster
                        .model()
                        .without(
                            loss.nodes(),
                            PodTraits::isReplaced,
                            unplaced ->
                                unplaced.stream()
                                    .filter(one -> one.lacksRoom() && !cluster.growsFor(one.pod()))
                                    .toList())))
        .filter(overflow -> !overflow.pods().isEmpty())
        .forEach(
            overflow ->
                byUnit
                    .computeIfAbsent(overflow.loss().unit(), unit -> new ArrayList<>())
                    .add(overflow));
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
    return new Weakness(
        KubeAuditRule.NO_ROOM,
        AuditedKube.isNode(loss) ? Severity.HIGH : Severity.MEDIUM,
        loss.unit(),
        "Without %s, the other nodes have no room for about %s, of %s.%s"
            .formatted(
                loss.name(),
                Prose.count(worst.pods().size(), "pod"),
                Prose.list(
                    worst.pods().stream()
                        .map(one -> cluster.state().workload(one.pod()).label())
                        .distinct()
                        .sorted()
                        .toList()),
                others.isEmpty() ? "" : " Room is also short without " + Prose.list(others) + "."),
        KubeTrial.powerCut(loss, NoRoomRule::harm),
        () -> remedies(cluster, worst),
        "Or add a node.",
        doubts.contains(List.of()) ? List.of() : doubts.getFirst());
  }

  private static Optional<String> harm(KubeTrial.KubeAftermath run) {
    KubeState after = run.after();
    var model = new PlacementModel(after.objects());
    return after.workloads().stream()
        .filter(
            workload ->
                after.pending(workload).stream()
                    .limit(1)
                    .anyMatch(
                        pod ->
                            !PlacementModel.isPlaceholder(pod)
                                && model
                                    .refusal(pod)
                                    .filter(PlacementModel.Unplaced::lacksRoom)
                                    .isPresent()))
        .flatMap(workload -> run.shortage(workload).stream())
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
        KubeMessages.scarceResource(String.join(",", overflow.pods().getFirst().reasons()));
    if (scarce.isEmpty()) {
      return remedies;
    }
    String resource = scarce.get();
    Set<String> usable =
        cluster.eligible(overflow.pods().getFirst().pod()).stream()
            .map(Tree::name)
            .collect(Collectors.toSet());
    List<KubeWorkload> largest =
        cluster
            .lasting()
            .filter(
                one ->
                    one.is(ApiKind.DEPLOYMENT)
                        && KubectlRemedies.requestLess(state.object(one), resource, 50).isPresent())
            .sorted(
                Comparator.comparingLong(
                    (KubeWorkload one) ->
                        -state.ready(one).stream()
                            .filter(pod -> usable.contains(Pods.node(pod)))
                            .mapToLong(
                                pod ->
                                    Pods.resources(pod, "requests")
                                        .getOrDefault(resource, Quantity.ZERO)
                                        .millis())
                            .sum()))
            .limit(MAX_SHRUNK)
            .toList();
    for (int percent : List.of(75, 50, 25)) {
      IntStream.rangeClosed(1, largest.size())
          .mapToObj(count -> largest.subList(0, count))
          .filter(some -> fits(cluster, overflow.loss(), some, resource, percent))
          .findFirst()
          .ifPresent(
              some ->
                  remedies.add(
                      some.stream()
                          .map(
                              one ->
                                  KubectlRemedies.requestLess(state.object(one), resource, percent)
                                      .orElseThrow()
                                      .changing(cluster.subject(one)))
                          .reduce(
                              (first, next) ->
                                  first
                                      .then(next)
                                      .inSource(first.source() + "; in that " + next.source()))
                          .orElseThrow()));
    }
    return remedies;
  }

  private static boolean fits(
      AuditedKube cluster,
      Loss<Tree> loss,
      List<KubeWorkload> shrunk,
      String resource,
      int percent) {
    KubeState state = cluster.state();
    var objects = new ObjectCache();
    PodScheduler.KINDS.forEach(
        kind ->
            state.objects().unsorted(kind).forEach(one -> objects.put(kind, kind.key(one), one)));
    String path = "resources.requests." + resource;
    shrunk.stream()
        .flatMap(one -> state.pods(one).stream())
        .forEach(
            pod ->
                objects.put(
                    ApiKind.POD,
                    pod.key(),
                    pod.without("status.containerStatuses")
                        .edit(
                            "spec.containers",
                            container ->
                                !container.has(path)
                                    ? container
                                    : container.with(
                                        path,
                                        Quantity.ofMillis(
                                                Quantity.parse(container.text(path)).millis()
                                                    * percent
                                                    / 100)
                                            .toString()))));
    return new PlacementModel(objects)
        .without(
            loss.nodes(),
            PodTraits::isReplaced,
            unplaced -> unplaced.stream().noneMatch(PlacementModel.Unplaced::lacksRoom));
  }
}
