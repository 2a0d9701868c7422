package dev.swarmsim.simulator.kube.diagram;

import com.google.protobuf.ByteString;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.etcd.MemberChange;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.scheduling.PodScheduler;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.table.PodSummary;
import dev.swarmsim.raft.Effect;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.base.time.ChangeCounter;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.PodState;
import dev.swarmsim.simulator.kube.etcd.EtcdPod;
import dev.swarmsim.simulator.kube.explain.NodeOutlook;
import dev.swarmsim.simulator.kube.explain.PodObstacles;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.machine.SimProcess;
import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.run.diagram.DiagramRows;
import dev.swarmsim.simulator.run.diagram.DiagramWorkloads;
import dev.swarmsim.simulator.run.diagram.EntryName;
import dev.swarmsim.simulator.run.diagram.ObjectDrawing;
import dev.swarmsim.simulator.run.diagram.ObstacleRows;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Writes the rows about Kubernetes' committed objects and its processes. A pod is a {@code task}, a
 * deployment or the like is a {@code service}, and Kubernetes' own service is a {@code route}.
 */
public final class KubeDrawing implements ObjectDrawing {

  /** The endpoints of a service that are examined for their workloads. */
  private static final int MAX_ENDPOINTS = 100;

  private static final List<Tree> LOST = List.of(Nodes.taint(Nodes.UNREACHABLE, "NoExecute"));

  private final DiagramRows rows;
  private final DiagramWorkloads workloads;
  private final KubeSoftware cluster;
  private final ObjectCache objects;
  private final InferredWorkloads inferred;
  private final RevisionRows revisions;
  private final Runnable writeControlPlanes;
  private final Supplier<Set<String>> lostNow;

  /** The latest state of each workload's rollout; looked up only. */
  private final Map<String, String> rollouts = new HashMap<>();

  /** As they were written, by machine; looked up only. */
  private final Map<String, List<Program>> processes = new HashMap<>();

  /** Whether a node has come, gone or changed its readiness since the last poll. */
  private boolean nodesChanged;

  /** Whether something that the scheduler reads has changed since the last poll. */
  private boolean placementChanged;

  private Set<String> lostNodes = Set.of();

  private record Program(
      String name, String state, boolean leads, boolean isPod, boolean forbids) {}

  public KubeDrawing(DiagramRows rows, DiagramWorkloads workloads, KubeSoftware cluster) {
    this.rows = rows;
    this.workloads = workloads;
    this.cluster = cluster;
    this.objects = cluster.objects();
    this.inferred = new InferredWorkloads(rows, workloads, rollouts::containsKey);
    this.revisions = new RevisionRows(rows, cluster);
    ChangeCounter changes = cluster.infrastructure().changes();
    this.writeControlPlanes =
        changes.ifChanged(
            EnumSet.of(WorldPart.MACHINES),
            () -> writeProcesses(cluster.etcd().pods().stream().map(EtcdPod::machine).toList()));
    this.lostNow =
        changes.keep(
            EnumSet.of(WorldPart.MACHINES, WorldPart.OBJECTS), () -> NodeOutlook.lost(cluster));

    Stream.concat(Stream.of(ApiKind.NODE, ApiKind.SERVICE), KubeWorkloads.KINDS.stream())
        .forEach(kind ->
            objects
                .all(kind)
                .forEach(object -> changed(new CommittedChange(0, 0, kind, Tree.EMPTY, object))));
    writeProcesses(cluster.infrastructure().names());
  }

  /** Writes what a change means for the drawing. */
  void changed(CommittedChange change) {
    Tree object = change.object();
    placementChanged = placementChanged || affectsPlacement(change);
    switch (change.kind()) {
      case NODE -> node(change);
      case SERVICE -> route(object.namespace(), object.name());
      case ENDPOINT_SLICE ->
          route(object.namespace(), object.labels().value("kubernetes.io/service-name"));
      case POD -> pod(object, change.after().isEmpty());
      default -> {}
    }
    if (KubeWorkloads.KINDS.contains(change.kind())
        && (KubeWorkloads.isWorkload(change.kind(), object)
            || (!change.before().isEmpty()
                && KubeWorkloads.isWorkload(change.kind(), change.before())))) {
      workload(object.namespace(), object.name());
    }
  }

  RevisionRows revisions() {
    return revisions;
  }

  private static boolean affectsPlacement(CommittedChange change) {
    Tree before = change.before();
    Tree after = change.after();
    return switch (change.kind()) {
      case POD ->
          Pods.node(before).isEmpty()
              || Pods.isActive(before) != Pods.isActive(after)
              || differ(change, "spec", "metadata.labels");
      case NODE -> differ(change, "spec", "metadata.labels", "status.allocatable");
      default ->
          PodScheduler.KINDS.contains(change.kind()) && differ(change, "spec", "metadata.labels");
    };
  }

  private static boolean differ(CommittedChange change, String... paths) {
    return change.before().isEmpty()
        || change.after().isEmpty()
        || Stream.of(paths)
            .anyMatch(path -> !change.before().tree(path).equals(change.after().tree(path)));
  }

  private void node(CommittedChange change) {
    Tree node = change.object();
    nodesChanged |=
        change.after().isEmpty()
            || change.before().isEmpty()
            || Conditions.holds(node, "Ready") != Conditions.holds(change.before(), "Ready");
    if (change.after().isEmpty()) {
      rows.remove("node", node.name());
      return;
    }
    String zone = Nodes.topology(node, "zone");
    Tree capacity = node.tree("status.allocatable");
    rows.set(
        "node",
        node.name(),
        new JsonObject()
            .put("name", node.name())
            .put("role", cluster.controlPlanes().contains(node.name()) ? "manager" : "worker")
            .put("status", Conditions.holds(node, "Ready") ? "ready" : "down")
            .put("availability", node.flag("spec.unschedulable") ? "cordoned" : "active")
            .putIfAny("zone", zone.isEmpty() ? node.labels().value("zone") : zone)
            .put(
                "capacity",
                List.of(
                    Quantity.parse(capacity.value("cpu")).millis(),
                    Quantity.parse(capacity.value("memory")).units()))
            .build());
    if (!Nodes.taints(node).equals(Nodes.taints(change.before()))) {
      objects.podsOn(node.name()).forEach(pod -> pod(pod, false));
    }
  }

  private void pod(Tree pod, boolean removed) {
    if (cluster.isPlanePod(pod)) {
      // It is drawn as a process of its machine.
      return;
    }
    PodState state = PodState.of(pod).orElseThrow();
    if (removed || Pods.isFinished(pod)) {
      if (rows.has("task", pod.uid())) {
        rows.event(
            "ended",
            pod.uid(),
            state.word() == PodState.Word.FAILED || state.word() == PodState.Word.COMPLETE
                ? NodeStates.word(state.word())
                : "shutdown");
      }
      rows.remove("task", pod.uid());
      workloads.taskRemoved(pod.uid());
      inferred.remove(pod);
      return;
    }
    String workload = PodNames.workload(pod);
    String status = PodSummary.of(pod).status();
    boolean failing =
        state.word() == PodState.Word.WAITING
            || (state.word() == PodState.Word.NOT_READY && !status.equals("Running"));
    // No object says how many pods such a workload needs, so one on a lost node is still missed.
    boolean missed =
        inferred.add(pod)
            && objects
                .find(ApiKind.NODE, "", Pods.node(pod))
                .filter(node -> !Conditions.holds(node, "Ready"))
                .isPresent();
    workloads.task(
        pod.uid(),
        workload,
        Pods.node(pod),
        !pod.isDeleting() || missed,
        state.word() == PodState.Word.RUNNING);
    JsonObject json =
        new JsonObject()
            .put("service", workload)
            .put("slot", PodNames.slot(pod))
            .put("pod", pod.name())
            .put("namespace", pod.namespace())
            .put("node", Pods.node(pod))
            .put(
                "state",
                failing
                    ? "failing"
                    : Pods.node(pod).isEmpty()
                        ? "pending"
                        : Pods.phase(pod).equals("Running") ? "running" : "starting")
            .put("status", status)
            .put("desired", !pod.isDeleting())
            .putIfAny("unready", !Pods.isReady(pod))
            .putIfAny("hasDisk", !Pods.claims(pod).isEmpty())
            .put("image", KubeWorkloads.image(pod))
            .putIfAny(
                "error",
                DiagramRows.shortened(
                    PodState.waiting(pod)
                        // The error of a deleted pod is the reason for its eviction, if any.
                        .filter(_ -> !pod.isDeleting())
                        .map(one -> one.text("state.waiting.message"))
                        .orElse(state.detail()),
                    DiagramRows.MAX_LINE_LENGTH));
    NodeOutlook.evictionNanos(cluster, pod)
        .ifPresent(nanos -> json.put("evicted", rows.micros(nanos)));
    long patienceNanos = Nodes.toleratedNanos(pod, LOST);
    if (patienceNanos < Long.MAX_VALUE) {
      json.put("patience", patienceNanos / 1_000);
    }
    Map<String, Quantity> requests = Pods.resources(pod, "requests");
    if (!requests.isEmpty()) {
      json.put(
          "requests",
          List.of(
              requests.getOrDefault("cpu", Quantity.ZERO).millis(),
              requests.getOrDefault("memory", Quantity.ZERO).units()));
    }
    rows.set("task", pod.uid(), json.build());
  }

  /** Of several kinds with one name, the first is drawn. */
  private void workload(String namespace, String name) {
    String key = PodNames.qualified(namespace, name);
    for (ApiKind kind : KubeWorkloads.KINDS) {
      Optional<Tree> found =
          objects
              .find(kind, namespace, name)
              .filter(object ->
                  KubeWorkloads.isWorkload(kind, object)
                      && !(kind == ApiKind.POD && Pods.isFinished(object)));
      if (found.isPresent()) {
        write(key, kind, found.get());
        return;
      }
    }
    rows.remove("service", key);
    workloads.serviceRemoved(key);
    rollouts.remove(key);
  }

  private void write(String name, ApiKind kind, Tree object) {
    long replicas =
        kind == ApiKind.POD
            ? 1
            : object.number("spec.replicas") + object.number("status.desiredNumberScheduled");
    workloads.service(name, OptionalLong.of(replicas));
    rows.set(
        "service",
        name,
        new JsonObject()
            .put("name", name)
            .put(
                "image",
                KubeWorkloads.image(kind == ApiKind.POD ? object : object.tree("spec.template")))
            .put("mode", kind.kind().toLowerCase(Locale.ROOT))
            .put("replicas", replicas)
            .put("group", object.namespace())
            .putIfAny(
                "error",
                DiagramRows.shortened(
                    Conditions.find(object, "ReplicaFailure").text("message"),
                    DiagramRows.MAX_LINE_LENGTH))
            .put(
                "update",
                rollouts.compute(
                    name,
                    (_, before) -> KubeWorkloads.rollout(object, before == null ? "" : before)))
            .put("networks", List.of())
            .put("ports", List.of())
            .build());
  }

  private void route(String namespace, String name) {
    String key = PodNames.qualified(namespace, name);
    Optional<Tree> service =
        objects.find(ApiKind.SERVICE, namespace, name).filter(one -> one.has("spec.selector"));
    if (service.isEmpty()) {
      rows.remove("route", key);
      return;
    }
    List<Tree> endpoints =
        objects
            .selected(
                ApiKind.ENDPOINT_SLICE,
                namespace,
                Selector.ofLabels(Tree.of("kubernetes.io/service-name", name)))
            .stream()
            .flatMap(slice -> slice.trees("endpoints").stream())
            .toList();
    rows.set(
        "route",
        key,
        new JsonObject()
            .put("name", key)
            .put("type", service.get().text("spec.type"))
            .put("selector", Selector.ofLabels(service.get().tree("spec.selector")).toString())
            .put(
                "endpoints",
                endpoints.stream().filter(one -> !one.isOff("conditions.ready")).count())
            .put(
                "workloads",
                endpoints.stream()
                    .limit(MAX_ENDPOINTS)
                    .flatMap(one ->
                        objects.find(ApiKind.POD, namespace, one.text("targetRef.name")).stream())
                    .map(PodNames::workload)
                    .distinct()
                    .sorted()
                    .toList())
            .build());
  }

  /** Writes the state of the processes of some machines, and which of them lead. */
  private void writeProcesses(List<String> machines) {
    for (String name : machines) {
      KubeNode node = cluster.node(name);
      List<Program> now = node.programs().stream().map(program -> process(node, program)).toList();
      if (!now.equals(processes.put(name, now))) {
        rows.set(
            "processes",
            name,
            now.stream()
                .map(one ->
                    new JsonObject()
                        .put("name", one.name())
                        .put("state", one.state())
                        .put("leads", one.leads())
                        .putIfAny("pod", one.isPod())
                        .putIfAny("forbids", one.forbids())
                        .build())
                .toList());
      }
    }
  }

  private Program process(KubeNode node, String program) {
    Optional<SimProcess> process = node.host().machine().process(program);
    boolean etcd = program.equals(KubeNode.ETCD);
    boolean server = program.equals(KubeNode.API_SERVER);
    boolean failing =
        node.kubeadm()
            .filter(own ->
                server
                    ? node.apiServer().isEmpty()
                    : program.equals(KubeNode.KUBELET) && own.kubeletError().isPresent())
            .isPresent();
    String state =
        process.isEmpty() || failing
            ? "down"
            : process.get().paused() ? "paused" : etcd && node.etcd().isEmpty() ? "down" : "up";
    boolean leads =
        etcd
            ? node.etcd().filter(member -> member.raft().role() == Effect.Role.LEADER).isPresent()
                && !cluster.etcd().isOutsider(node.host().name())
            : node.leading().contains(program);
    return new Program(
        program,
        state,
        leads && state.equals("up"),
        node.isStaticPod(program),
        server && node.apiServer().filter(ApiServerProcess::forbidsAdmin).isPresent());
  }

  @Override
  public void poll() {
    writeControlPlanes.run();
    revisions.poll();
    if (nodesChanged) {
      nodesChanged = false;
      rows.set("spared", "", NodeOutlook.spared(objects));
    }
    Set<String> lost = lostNow.get();
    if (placementChanged || !lost.equals(lostNodes)) {
      placementChanged = false;
      lostNodes = lost;
      ObstacleRows.write(rows, PodObstacles.of(objects, lost));
    }
  }

  @Override
  public EntryName nameOf(String node, ByteString command) {
    if (MemberChange.beginsWith(command.byteAt(0))) {
      return KubeEntryNames.of(MemberChange.decode(command.toByteArray()), cluster.etcd().urls());
    }
    return cluster
        .transaction(node, command)
        .map(known -> KubeEntryNames.of(known, objects))
        .orElseGet(() -> ObjectDrawing.super.nameOf(node, command));
  }

  @Override
  public void roleChanged() {
    poll();
  }

  @Override
  public void machinesChanged() {
    writeProcesses(cluster.infrastructure().names());
  }

  /**
   * Writes the stored events as the history of their pods and workloads; of all if the subject is
   * empty.
   */
  @Override
  public void writeHistory(String subject) {
    var histories = new TreeMap<String, List<Object>>();
    objects.all(ApiKind.EVENT).stream()
        .sorted(Comparator.comparingLong(KubeDrawing::dateOf).thenComparingLong(Tree::revision))
        .forEach(event -> {
          Tree about = event.tree("involvedObject");
          String key =
              about.text("kind").equals("Pod")
                  ? "task:" + about.text("uid")
                  : "service:" + PodNames.qualified(about.text("namespace"), about.text("name"));
          if (subject.isEmpty() || subject.equals(key)) {
            histories
                .computeIfAbsent(key, _ -> new ArrayList<>())
                .add(
                    List.of(
                        Math.max(0, rows.micros(dateOf(event) - ProcessTimers.EPOCH_NANOS)),
                        event.text("reason"),
                        event.text("message")));
          }
        });
    histories.forEach((key, history) -> rows.set("history", key, history));
  }

  private static long dateOf(Tree event) {
    return Times.parse(event.text("eventTime", event.text("firstTimestamp")));
  }
}
