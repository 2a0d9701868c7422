package dev.swarmsim.simulator.advice.kube.outage;

import static dev.swarmsim.simulator.advice.kube.outage.KubeEventKind.SCALED;
import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Names;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.outage.EventImport;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.ObservedPrograms;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Reconstructs a cluster from its events, and from the revisions of its workloads. */
final class EarlierCluster {
  /** What happens this soon after an object was created belongs to its creation. */
  private static final long CREATION_NANOS = 5 * SECOND_NANOS;

  private final ClusterCapture later;
  private final ObservedPrograms programs;
  private final List<RealEvent> events;
  private final WorkloadEvents workloads;
  private final Consumer<String> assumptions;
  private final Map<ApiKind, Map<String, Tree>> objects = new TreeMap<>();
  private final NavigableMap<Long, String> lostNodes = new TreeMap<>();
  private long startNanos = Long.MAX_VALUE;

  EarlierCluster(ClusterFile file, List<RealEvent> events, Consumer<String> assumptions) {
    this.later = file.capture();
    this.programs = file.programs();
    this.events = events;
    this.workloads = new WorkloadEvents(later, events);
    this.assumptions = assumptions;
    later.objects().keySet().forEach(kind -> objects.put(kind, new TreeMap<>()));
    later.objects().values().forEach(all -> all.forEach(this::put));
  }

  private void put(Tree object) {
    objects.get(ApiKind.of(object).orElseThrow()).put(object.key(), object);
  }

  private static long createdNanos(Tree object) {
    return Times.parse(object.text("metadata.creationTimestamp"));
  }

  Optional<EventImport.Start> start(long sinceNanos) {
    rewindNodes(sinceNanos);
    for (Tree workload : workloads.all()) {
      for (RealEvent event : workloads.events(workload)) {
        KubeEventKind kind = KubeEventKind.of(event);
        // The first events of a new workload are no outage, but all that the user selects are.
        if ((sinceNanos > 0
                || kind == SCALED
                || kind == KubeEventKind.POD_DELETED
                || event.nanos() > createdNanos(workload) + Times.MINUTE)
            && event.nanos() > Math.max(sinceNanos, createdNanos(workload) + CREATION_NANOS)) {
          long nanos = KubeEventKind.isWarning(event) ? event.sinceNanos() : event.nanos();
          startNanos = Math.min(startNanos, nanos / SECOND_NANOS * SECOND_NANOS - SECOND_NANOS);
        }
      }
    }
    if (startNanos == Long.MAX_VALUE) {
      return Optional.empty();
    }
    startNanos = Math.max(startNanos, sinceNanos);
    workloads.all().forEach(this::rewindWorkload);
    assumptions.accept(
        "the pods ran where events show them, or else where the scheduler puts them");

    var lists = new TreeMap<ApiKind, List<Tree>>();
    objects.forEach((kind, byKey) -> lists.put(kind, List.copyOf(byKey.values())));
    var earlier =
        new ClusterCapture(
            later.captured(),
            later.version(),
            later.hidden(),
            lists,
            later.unread(),
            later.partial(),
            later.down(),
            later.notes(),
            later.custom());
    return Optional.of(
        new EventImport.Start(ClusterFile.parse(ClusterFile.of(earlier).text()), startNanos));
  }

  /** The first event of each sort shows the state that a node had before it. */
  private void rewindNodes(long sinceNanos) {
    var cordons = new TreeSet<String>();
    for (RealEvent event : events) {
      Tree node = objects.get(ApiKind.NODE).get("/" + event.object());
      KubeEventKind kind = KubeEventKind.of(event);
      if (node == null
          || event.nanos() < Math.max(sinceNanos, createdNanos(node) + CREATION_NANOS)) {
        continue;
      }
      if (kind == KubeEventKind.NODE_NOT_READY || kind == KubeEventKind.REBOOTED) {
        startNanos = Math.min(startNanos, event.nanos() - Nodes.GRACE_NANOS);
        lostNodes.put(event.nanos(), node.name());
        if (!Conditions.holds(node, "Ready")) {
          assumptions.accept(node.name() + " was ready");
          Tree ready =
              Conditions.set(
                  node,
                  Conditions.of("Ready", true, "KubeletReady", "kubelet is posting ready status"),
                  createdNanos(node));
          put(withoutTaints(ready, Nodes.NOT_READY, Nodes.UNREACHABLE, Nodes.OUT_OF_SERVICE));
        }
      } else if ((kind == KubeEventKind.CORDONED || kind == KubeEventKind.UNCORDONED)
          && cordons.add(node.name())) {
        startNanos =
            Math.min(startNanos, event.nanos() - KubeNodeCauses.STATUS_NANOS - SECOND_NANOS);
        boolean cordoned = kind == KubeEventKind.UNCORDONED;
        if (cordoned != node.flag("spec.unschedulable")) {
          assumptions.accept(node.name() + (cordoned ? " was cordoned" : " was not cordoned"));
          put(withoutTaints(node, Nodes.UNSCHEDULABLE).with("spec.unschedulable", cordoned));
        }
      }
    }
  }

  private static Tree withoutTaints(Tree node, String... keys) {
    return node.with(
        "spec.taints",
        Nodes.taints(node).stream()
            .filter(taint -> !List.of(keys).contains(taint.text("key")))
            .toList());
  }

  private void rewindWorkload(Tree workload) {
    List<RealEvent> changes =
        workloads.events(workload).stream().filter(event -> event.nanos() >= startNanos).toList();
    Optional<Tree> revision = firstRevision(workload, changes);
    if (changes.isEmpty() || revision.isEmpty()) {
      if (!changes.isEmpty()) {
        assumptions.accept(
            workload.key() + " is unchanged, since the import has no earlier revision of it");
      }
      return;
    }
    Map<String, String> nodes = earlierNodes(workload);
    Tree template = WorkloadEvents.templateOf(revision.get());
    Tree earlier =
        workload.without("status").with("spec.template", WorkloadEvents.withoutHash(template));
    if (!earlier.tree("spec.template.spec").equals(workload.tree("spec.template.spec"))) {
      assumptions.accept(workload.key() + " had the template of " + revision.get().name());
    }
    int replicas = earlierReplicas(workload, revision.get(), changes, nodes.size());
    if (workload.has("spec.replicas") && replicas != workload.count("spec.replicas")) {
      assumptions.accept(workload.key() + " had " + Prose.count(replicas, "replica"));
      earlier = earlier.with("spec.replicas", replicas);
    }
    put(earlier);
    for (Tree set : workloads.revisions(workload)) {
      if (set.has("spec.replicas")) {
        put(set.without("status").with("spec.replicas", set.equals(revision.get()) ? replicas : 0));
      }
    }
    rewindPods(workload, revision.get(), template, nodes);
  }

  /**
   * Returns the replica set that was first scaled from a size above 0, or else the newest revision.
   */
  private Optional<Tree> firstRevision(Tree workload, List<RealEvent> changes) {
    var older = new TreeMap<String, Tree>();
    workloads.revisions(workload).stream()
        .filter(one -> createdNanos(one) <= startNanos)
        .forEach(one -> older.put(one.name(), one));
    for (RealEvent event : changes) {
      if (SCALED.has(event)
          && older.containsKey(event.value(1))
          && KubeWorkloadCauses.oldSize(event).orElse(0) > 0) {
        return Optional.of(older.get(event.value(1)));
      }
    }
    return older.values().stream()
        .max(
            Comparator.<Tree>comparingLong(
                    one -> one.number("revision") + one.number("spec.replicas"))
                .thenComparingLong(EarlierCluster::createdNanos));
  }

  private static int earlierReplicas(
      Tree workload, Tree revision, List<RealEvent> changes, int knownPods) {
    for (RealEvent event : changes) {
      if (SCALED.has(event) && event.value(1).equals(revision.name())) {
        return KubeWorkloadCauses.oldSize(event).orElse(knownPods);
      } else if (KubeWorkloadCauses.ordinal(workload, event) >= 0) {
        return knownPods;
      }
    }
    return workload.count("spec.replicas");
  }

  /** Returns the pods that existed at the start, by key, each with its node or the empty text. */
  private Map<String, String> earlierNodes(Tree workload) {
    var nodes = new TreeMap<String, String>();
    var created = new TreeSet<String>();
    for (RealEvent event : workloads.events(workload)) {
      KubeEventKind kind = KubeEventKind.of(event);
      String pod = event.kind().startsWith("Pod ") ? event.object() : KubeEventKind.key(event, 0);
      if (event.nanos() < startNanos) {
        if (kind == KubeEventKind.SCHEDULED) {
          nodes.put(pod, event.value(0));
        } else if (kind == KubeEventKind.STOPPED || kind == KubeEventKind.POD_DELETED) {
          nodes.remove(pod);
        }
      } else if (kind == KubeEventKind.SCHEDULED
          || kind == KubeEventKind.POD_CREATED
          || kind == KubeEventKind.UNSCHEDULABLE) {
        created.add(pod);
      } else if (kind != SCALED
          && kind != KubeEventKind.WARNING
          && !created.contains(pod)
          && nodes.getOrDefault(pod, "").isEmpty()) {
        // The controller reports a node, and then each of its pods.
        Map.Entry<Long, String> lost = lostNodes.floorEntry(event.nanos());
        nodes.put(
            pod,
            kind == KubeEventKind.POD_LOST && lost != null
                ? lost.getValue()
                : KubeEventKind.kubelet(event));
      }
    }
    workloads.pods(workload).stream()
        .filter(pod -> createdNanos(pod) < startNanos && !Pods.isFinished(pod))
        .forEach(pod -> nodes.put(pod.key(), Pods.node(pod)));
    return nodes;
  }

  /**
   * Pods that have changed since the start are replaced by new ones, which their kubelets start.
   */
  private void rewindPods(Tree workload, Tree revision, Tree template, Map<String, String> nodes) {
    var samples = new TreeMap<String, Tree>();
    for (Tree pod : workloads.pods(workload)) {
      if (createdNanos(pod) >= startNanos
          || pod.isDeleting()
          || Times.parse(Conditions.find(pod, "Ready").text("lastTransitionTime")) >= startNanos
          || lostNodes.containsValue(Pods.node(pod))) {
        samples.put(pod.key(), objects.get(ApiKind.POD).remove(pod.key()));
      }
    }
    nodes.forEach((key, node) -> {
      if (objects.get(ApiKind.POD).containsKey(key)
          || !objects.get(ApiKind.NODE).containsKey("/" + node)) {
        return;
      }
      Optional<Tree> sample = Optional.ofNullable(samples.get(key));
      if (workload.text("kind").equals("Deployment")
          && WorkloadEvents.isOfSet(key, revision.key())) {
        // Admission has added the default tolerations to the other pods.
        Tree admitted = workloads.pods(workload).stream().findFirst().orElse(template);
        Tree pod =
            ApiKind.POD
                .typed(template)
                .with("spec.tolerations", admitted.trees("spec.tolerations"));
        putPod(Owners.controlledBy(pod, revision), key, node);
      } else if (sample.isPresent() && createdNanos(sample.get()) < startNanos) {
        putPod(sample.get(), key, node);
      } else if (sample.isPresent()) {
        putPod(
            sample
                .get()
                .withLabel("controller-revision-hash", revision.name())
                .with("spec.containers", template.trees("spec.containers")),
            key,
            node);
      }
    });
  }

  private void putPod(Tree model, String key, String node) {
    // The copy measures on its pods how long a container takes to become ready.
    Optional<Long> startUpNanos =
        programs.startNanos(
            model.with("metadata.namespace", key.substring(0, key.indexOf('/'))),
            model.trees("spec.containers").getFirst());
    String date = Times.format(startNanos - Times.MINUTE - startUpNanos.orElse(0L));
    var statuses = new ArrayList<Tree>();
    for (Tree container : model.trees("spec.containers")) {
      statuses.add(
          Tree.of("name", container.text("name"), "ready", true)
              .with("state.running.startedAt", date));
    }
    Tree pod =
        model
            .without("metadata.deletionTimestamp")
            .without("metadata.deletionGracePeriodSeconds")
            .with("metadata.namespace", key.substring(0, key.indexOf('/')))
            .with("metadata.name", key.substring(key.indexOf('/') + 1))
            .with("metadata.uid", Names.uid(new RandomStreams(0).stream("earlier-pod", key)))
            .with("metadata.creationTimestamp", date)
            .with("spec.nodeName", node)
            .put(
                "status",
                Tree.of("containerStatuses", statuses, "phase", "Running", "startTime", date));
    if (startUpNanos.isPresent()) {
      pod =
          Conditions.set(
              pod, Conditions.of("ContainersReady", true, "", ""), startNanos - Times.MINUTE);
    }
    put(Conditions.set(pod, Conditions.of("Ready", true, "", ""), Times.parse(date)));
  }
}
