package dev.swarmsim.simulator.advice.kube.audit;

import dev.swarmsim.kubernetes.controller.StatefulClaims;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.PodHostPort;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.rules.StorageRules;
import dev.swarmsim.kubernetes.scheduling.NodeObstacle;
import dev.swarmsim.kubernetes.scheduling.ReplicaCounter;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.audit.CapacityReport;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.survive.Loss;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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

  private static final String FREE_VOLUMES = "free volumes";

  /** The obstacles of a node that a pod can never use. */
  private static final Set<NodeObstacle> UNSUITABLE =
      EnumSet.of(NodeObstacle.TAINT, NodeObstacle.CORDON, NodeObstacle.SELECTOR);

  private final AuditedKube cluster;
  private final KubeState state;
  private final ReplicaCounter counter;

  /** A ready pod of each workload that can be scaled. */
  private final Map<KubeWorkload, Tree> samples = new LinkedHashMap<>();

  private final Map<KubeWorkload, Object> shapes;
  private final Map<KubeWorkload, CapacityReport.AfterLoss> worst = new HashMap<>();

  private KubeCapacity(AuditedKube cluster, List<KubeWorkload> running) {
    this.cluster = cluster;
    this.state = cluster.state();
    this.counter = new ReplicaCounter(state.objects());
    running.stream()
        .filter(one -> state.object(one).has("spec.replicas"))
        .forEach(one -> samples.put(one, cluster.sample(one)));
    this.shapes = shapes(state, samples);
  }

  static CapacityReport of(AuditedKube cluster) {
    KubeState state = cluster.state();
    List<KubeWorkload> running =
        cluster.lasting().filter(one -> !state.ready(one).isEmpty()).toList();
    return new CapacityReport(
        WORDS,
        cluster.liveNodes().stream().map(node -> share(state, node)).toList(),
        new KubeCapacity(cluster, running).fits(),
        running.stream()
            .filter(one -> Pods.resources(cluster.sample(one), "requests").isEmpty())
            .count(),
        running.size(),
        List.of());
  }

  private List<CapacityReport.WorkloadFit> fits() {
    var affected = new LinkedHashMap<Loss<Tree>, Set<KubeWorkload>>();
    failures(cluster).forEach(loss -> affected.put(loss, new LinkedHashSet<>(samples.keySet())));
    for (KubeWorkload workload : samples.keySet()) {
      ownFailure(workload)
          .ifPresent(
              loss -> affected.computeIfAbsent(loss, _ -> new LinkedHashSet<>()).add(workload));
    }
    affected.forEach((loss, workloads) ->
        counter
            .without(
                loss.nodes(),
                PodTraits::isReplaced,
                missing -> countAfter(loss, workloads, missing))
            .forEach(this::keepIfWorse));
    var counted = new HashMap<Object, ReplicaCounter.Vacancy>();
    var fits = new ArrayList<CapacityReport.WorkloadFit>();
    for (KubeWorkload workload : samples.keySet()) {
      ReplicaCounter.Vacancy now = vacancy(workload, counted);
      fits.add(
          new CapacityReport.WorkloadFit(
              cluster.subject(workload),
              state.desired(workload),
              count(now),
              limit(workload, now.reasons()),
              Optional.ofNullable(worst.get(workload))));
    }
    return fits;
  }

  private void keepIfWorse(KubeWorkload workload, CapacityReport.AfterLoss after) {
    worst.merge(workload, after, (old, now) -> now.more() < old.more() ? now : old);
  }

  /**
   * Counts while some nodes are lost.
   *
   * @param missing their pods that nothing replaces
   */
  private Map<KubeWorkload, CapacityReport.AfterLoss> countAfter(
      Loss<Tree> loss, Set<KubeWorkload> workloads, List<Tree> missing) {
    Map<KubeWorkload, Long> lacking =
        missing.stream().collect(Collectors.groupingBy(state::workload, Collectors.counting()));
    var counted = new HashMap<Object, ReplicaCounter.Vacancy>();
    var results = new LinkedHashMap<KubeWorkload, CapacityReport.AfterLoss>();
    for (KubeWorkload workload : workloads) {
      long shortfall =
          Math.max(
              lacking.getOrDefault(workload, 0L), counter.withoutTheirDisk(samples.get(workload)));
      long more = shortfall > 0 ? -shortfall : count(vacancy(workload, counted));
      results.put(workload, new CapacityReport.AfterLoss(loss.name(), more));
    }
    return results;
  }

  /**
   * @param counted the results so far, by shape
   */
  private ReplicaCounter.Vacancy vacancy(
      KubeWorkload workload, Map<Object, ReplicaCounter.Vacancy> counted) {
    return counted.computeIfAbsent(
        shapes.get(workload), _ -> counter.vacancy(index -> further(workload, index), MAX_COUNTED));
  }

  /** Each further pod of a stateful set gets claims of its own. */
  private ReplicaCounter.Replica further(KubeWorkload workload, int index) {
    Tree pod = samples.get(workload);
    if (!workload.is(ApiKind.STATEFUL_SET)) {
      return new ReplicaCounter.Replica(pod, List.of());
    }
    StatefulClaims claims = StatefulClaims.further(state.object(workload), index);
    return new ReplicaCounter.Replica(
        claims.mountedIn(pod),
        claims.all().stream().map(claim -> StorageRules.admitted(claim, state.objects())).toList());
  }

  /**
   * Returns the loss of the node with most of a workload's pods, if these may be unable to move.
   */
  private Optional<Loss<Tree>> ownFailure(KubeWorkload workload) {
    Tree pod = samples.get(workload);
    if (!PodTraits.staysTogether(pod)
        && Pods.claims(pod).isEmpty()
        && PodTraits.isReplaced(pod)
        && cluster.eligible(pod).size() > 1) {
      return Optional.empty();
    }
    Map<String, Long> pods =
        state.ready(workload).stream()
            .collect(Collectors.groupingBy(Pods::node, Collectors.counting()));
    return cluster.places(workload).stream()
        .map(cluster::lossOf)
        .filter(cluster::keepsQuorum)
        .max(Comparator.comparing(loss -> pods.get(loss.nodes().getFirst().name())));
  }

  /**
   * Returns the failures of the zones, and of the untainted nodes with the most CPUs and memory.
   */
  private static List<Loss<Tree>> failures(AuditedKube cluster) {
    Stream<Loss<Tree>> largest =
        Stream.of("cpu", "memory")
            .flatMap(resource ->
                cluster.liveNodes().stream()
                    .filter(node -> Nodes.taints(node).isEmpty())
                    .map(cluster::lossOf)
                    .filter(cluster::keepsQuorum)
                    .max(
                        Comparator.comparing(loss ->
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

  private static long count(ReplicaCounter.Vacancy vacancy) {
    return vacancy.reasons().isEmpty() ? CapacityReport.UNLIMITED : vacancy.pods();
  }

  /** The real cluster may have a class or a volume that the import could not read. */
  private String limit(KubeWorkload workload, List<String> reasons) {
    String limit = limit(reasons);
    boolean unread =
        !cluster
            .unknowns()
            .unread()
            .in(workload.namespace(), ApiKind.VOLUME, ApiKind.STORAGE_CLASS)
            .isEmpty();
    return limit.equals(FREE_VOLUMES) && unread ? "storage that was not read" : limit;
  }

  private static String limit(List<String> reasons) {
    if (reasons.isEmpty()) {
      return "";
    }
    String reason =
        reasons.stream()
            .filter(one -> Collections.disjoint(UNSUITABLE, NodeObstacle.in(one)))
            .findFirst()
            .orElse(reasons.getFirst());
    List<NodeObstacle> obstacles = NodeObstacle.in(reason);
    if (obstacles.isEmpty()) {
      return switch (reason) {
        case ReplicaCounter.ATTACHED_ELSEWHERE -> "ReadWriteOnce volume";
        case ReplicaCounter.NO_VOLUME -> FREE_VOLUMES;
        default -> reason;
      };
    }
    return switch (obstacles.getFirst()) {
      case RESOURCE -> reason.substring(reason.indexOf(' ') + 1).replace("cpu", "CPU");
      case POD_LIMIT -> "pods per node";
      case HOST_PORT -> "host ports";
      case ANTI_AFFINITY, REPELLED -> "anti-affinity";
      case SPREAD -> "topology spread";
      case VOLUME_LIMIT -> "volumes per node";
      case NO_VOLUME -> FREE_VOLUMES;
      case EXCLUSIVE_CLAIM, VOLUME_PLACE, VOLUME_ZONE, UNBOUND_CLAIM, CLAIM, LOST_VOLUME ->
          "volume";
      case SELECTOR, CORDON, AFFINITY, TAINT -> reason;
    };
  }

  private static CapacityReport.NodeShare share(KubeState state, Tree node) {
    List<Tree> pods =
        state.objects().podsOn(node.name()).stream().filter(pod -> !Pods.isFinished(pod)).toList();
    var requested = new TreeMap<>(Map.of("cpu", Quantity.ZERO, "memory", Quantity.ZERO));
    pods.forEach(pod ->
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
    pods.forEach((workload, pod) -> {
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
