package dev.swarmsim.simulator.kube.audit;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.PodHostPort;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.PlacementModel;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.audit.CapacityReport;
import dev.swarmsim.simulator.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.survive.Loss;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the capacity of a cluster. */
final class KubeCapacity {
  /** Each further pod passes the scheduler's filters, so the count ends here. */
  private static final int MAX_COUNTED = 100;

  private static final CapacityReport.Words WORDS =
      new CapacityReport.Words(
          "workload", "pods", "request", "requested", "requests", MAX_COUNTED + " or more");

  private KubeCapacity() {}

  static CapacityReport of(AuditedKube cluster) {
    KubeState state = cluster.state();
    List<CapacityReport.NodeShare> nodes =
        cluster.liveNodes().stream().map(node -> share(state, node)).toList();
    List<KubeWorkload> running =
        cluster.lasting().filter(one -> !state.ready(one).isEmpty()).toList();
    var further = new LinkedHashMap<KubeWorkload, Tree>();
    running.stream()
        .filter(one -> state.object(one).has("spec.replicas"))
        .forEach(one -> further.put(one, next(cluster, one)));
    Map<KubeWorkload, Object> shapes = shapes(state, further);
    var worst = new HashMap<KubeWorkload, CapacityReport.AfterLoss>();
    for (Loss<Tree> loss : failures(cluster)) {
      cluster
          .model()
          .without(
              loss.nodes(),
              PodTraits::isReplaced,
              unplaced -> {
                var counted = new HashMap<Object, PlacementModel.Vacancy>();
                Map<KubeWorkload, Long> missing =
                    unplaced.stream()
                        .collect(
                            Collectors.groupingBy(
                                one -> state.workload(one.pod()), Collectors.counting()));
                further.forEach(
                    (workload, pod) ->
                        worst.merge(
                            workload,
                            new CapacityReport.AfterLoss(
                                loss.name(),
                                missing.containsKey(workload)
                                    ? -missing.get(workload)
                                    : count(
                                        counted.computeIfAbsent(
                                            shapes.get(workload),
                                            any -> cluster.model().vacancy(pod, MAX_COUNTED)))),
                            (old, now) -> now.more() < old.more() ? now : old));
                return missing;
              });
    }
    var vacancies = new HashMap<Object, PlacementModel.Vacancy>();
    var fits = new ArrayList<CapacityReport.WorkloadFit>();
    further.forEach(
        (workload, pod) -> {
          PlacementModel.Vacancy now =
              vacancies.computeIfAbsent(
                  shapes.get(workload), any -> cluster.model().vacancy(pod, MAX_COUNTED));
          fits.add(
              new CapacityReport.WorkloadFit(
                  cluster.subject(workload),
                  state.desired(workload),
                  count(now),
                  limit(now.limit()),
                  Optional.ofNullable(worst.get(workload))));
        });
    return new CapacityReport(
        WORDS,
        nodes,
        fits,
        running.stream()
            .filter(one -> Pods.resources(cluster.sample(one), "requests").isEmpty())
            .count(),
        running.size());
  }

  /**
   * Returns the failures of the zones, and of the untainted nodes with the most CPUs and memory.
   */
  private static List<Loss<Tree>> failures(AuditedKube cluster) {
    Stream<Loss<Tree>> largest =
        Stream.of("cpu", "memory")
            .flatMap(
                resource ->
                    cluster.liveNodes().stream()
                        .filter(node -> Nodes.taints(node).isEmpty())
                        .map(cluster::lossOf)
                        .filter(cluster::keepsQuorum)
                        .max(
                            Comparator.comparing(
                                loss ->
                                    Quantity.parse(
                                        loss.nodes()
                                            .getFirst()
                                            .tree("status.allocatable")
                                            .value(resource))))
                        .stream());
    return Stream.concat(cluster.zones().stream().filter(cluster::keepsQuorum), largest)
        .distinct()
        .toList();
  }

  /** The next pod of a stateful set gets volumes of its own. */
  private static Tree next(AuditedKube cluster, KubeWorkload workload) {
    Tree pod = cluster.sample(workload);
    return workload.is(ApiKind.STATEFUL_SET) ? pod.without("spec.volumes") : pod;
  }

  private static long count(PlacementModel.Vacancy vacancy) {
    return vacancy.limit().isEmpty() ? CapacityReport.UNLIMITED : vacancy.pods();
  }

  private static String limit(String reason) {
    return Stream.of("anti-affinity", "topology spread", "free ports", "Volume", "volume")
        .filter(reason::contains)
        .findFirst()
        .map(word -> word.replace("free", "host").toLowerCase(Locale.ROOT))
        .orElse(
            reason
                .replace("Insufficient ", "")
                .replace("cpu", "CPU")
                .replace("Too many pods", "pods per node"));
  }

  private static CapacityReport.NodeShare share(KubeState state, Tree node) {
    List<Tree> pods =
        state.objects().podsOn(node.name()).stream().filter(pod -> !Pods.isFinished(pod)).toList();
    var requested = new TreeMap<>(Map.of("cpu", Quantity.ZERO, "memory", Quantity.ZERO));
    pods.forEach(
        pod ->
            Pods.resources(pod, "requests")
                .forEach((name, amount) -> requested.merge(name, amount, Quantity::plus)));
    Tree total = node.tree("status.allocatable");
    return new CapacityReport.NodeShare(
        node.name(),
        node.flag("spec.unschedulable")
            ? "cordoned"
            : Nodes.tolerates(Tree.EMPTY, Nodes.taints(node)) ? "" : "tainted",
        pods.size(),
        Quantity.parse(total.value("memory")).units(),
        requested.get("memory").units(),
        Quantity.parse(total.value("cpu")).millis() * 1_000_000,
        requested.get("cpu").millis() * 1_000_000);
  }

  /**
   * Returns keys that are equal for pods that fit equally often, since no rule reads their labels
   * or claims.
   */
  private static Map<KubeWorkload, Object> shapes(KubeState state, Map<KubeWorkload, Tree> pods) {
    String required = ".requiredDuringSchedulingIgnoredDuringExecution";
    List<Selector> repelled =
        state.objects().all(ApiKind.POD).stream()
            .flatMap(pod -> pod.trees("spec.affinity.podAntiAffinity" + required).stream())
            .distinct()
            .map(term -> Selector.at(term, "labelSelector"))
            .toList();
    var shapes = new HashMap<KubeWorkload, Object>();
    pods.forEach(
        (workload, pod) -> {
          boolean own =
              Stream.of("affinity.podAffinity" + required, "affinity.podAntiAffinity" + required)
                      .anyMatch(pod.tree("spec")::has)
                  || pod.trees("spec.topologySpreadConstraints").stream()
                      .anyMatch(one -> one.text("whenUnsatisfiable").equals("DoNotSchedule"))
                  || !Pods.claims(pod).isEmpty()
                  || repelled.stream().anyMatch(selector -> selector.matches(pod.labels()));
          shapes.put(
              workload,
              own
                  ? workload
                  : List.of(
                      AuditedKube.selectors(pod),
                      Pods.resources(pod, "requests"),
                      PodHostPort.of(pod)));
        });
    return shapes;
  }
}
