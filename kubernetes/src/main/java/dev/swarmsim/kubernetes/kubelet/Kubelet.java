package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.CachingWatcher;
import dev.swarmsim.kubernetes.control.EventRecorder;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.proxy.ServiceRoutes;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Watches the pods of one node, and has a worker for each. Without an API server the workers
 * continue with what they know.
 */
public final class Kubelet {
  private final KubeletContext context;
  private final NodeReporter reporter;
  private final NodeDisks disks;
  private final DeferredPods deferred;
  private final MemoryEviction eviction;
  private final Map<String, PodWorker> workers = new LinkedHashMap<>();
  private final Set<ApiKind> listed = EnumSet.noneOf(ApiKind.class);
  private Optional<StaticPods> statics = Optional.empty();
  private boolean started;

  /**
   * Starts a kubelet.
   *
   * @param node the object with which it registers, with its capacity and addresses
   * @param routes the node's rules for services, which it keeps current
   */
  public Kubelet(
      Tree node,
      ApiClient client,
      Timers timers,
      RandomGenerator random,
      PodRuntime runtime,
      ServiceRoutes routes) {
    this.context =
        new KubeletContext(
            node.name(),
            Nodes.address(node),
            client,
            timers,
            random,
            runtime,
            new EventRecorder(client, timers, "kubelet", node.name()),
            routes.objects(),
            new TreeMap<>());
    // Only the rules outlive a kubelet.
    context.objects().clear(ApiKind.NODE);
    context.objects().clear(ApiKind.POD);
    this.reporter = new NodeReporter(context, node);
    this.disks = new NodeDisks(context, reporter);
    this.deferred = new DeferredPods(context);
    this.eviction = new MemoryEviction(context, reporter, this::unfinished);
    runtime.onMemoryChange(eviction::measureSoon);
    runtime.onExit(uid ->
        Optional.ofNullable(workers.get(uid))
            .or(() -> statics.flatMap(own -> own.worker(uid)))
            .ifPresent(PodWorker::sync));
    watch(
        ObjectFilter.where(ApiKind.NODE, "metadata.name", node.name()),
        _ -> {
          reporter.reportIfChanged();
          disks.nodeChanged();
          startPods();
        });
    watch(ObjectFilter.where(ApiKind.POD, "spec.nodeName", node.name()), this::podChanged);
    for (ApiKind kind : List.of(ApiKind.SERVICE, ApiKind.ENDPOINT_SLICE)) {
      client.watch(
          ObjectFilter.all(kind),
          new MirroringWatcher(kind, context.objects(), () -> listed(kind)));
    }
    ObjectCache filter = routes.policies().objects();
    // Policies from before a restart may be gone, and then no server reports their kind as used.
    if (filter.unsorted(ApiKind.NETWORK_POLICY).isEmpty()) {
      client.whenUsed(ApiKind.NETWORK_POLICY, () -> watchPolicies(filter));
    } else {
      watchPolicies(filter);
    }
  }

  /**
   * Begins to run static pods. Call it right after the constructor.
   *
   * @param first those that the manifests have now; see {@link StaticManifest}
   * @return the receiver of all static pods, whenever they change
   */
  public Consumer<Collection<Tree>> runStaticPods(Collection<Tree> first) {
    var own = new StaticPods(context, disks, reporter::current, first);
    statics = Optional.of(own);
    return own::update;
  }

  /** Does the work of a network plugin's agent, which needs the labels of every pod. */
  private void watchPolicies(ObjectCache filter) {
    for (ApiKind kind : List.of(ApiKind.NAMESPACE, ApiKind.POD, ApiKind.NETWORK_POLICY)) {
      context.client().watch(ObjectFilter.all(kind), new MirroringWatcher(kind, filter, () -> {}));
    }
  }

  private void watch(ObjectFilter filter, Consumer<CacheChange> changes) {
    context
        .client()
        .watch(
            filter,
            new CachingWatcher(
                filter.kind(), context.objects(), changes, () -> listed(filter.kind())));
  }

  private void listed(ApiKind kind) {
    listed.add(kind);
    startPods();
  }

  /** Reports another capacity, after the machine has been resized. */
  public void resize(Tree node) {
    reporter.describe(node);
    eviction.measureSoon();
  }

  /** Pods need the node's range of addresses, and the services for their variables. */
  private void startPods() {
    if (!started
        && listed.containsAll(List.of(ApiKind.POD, ApiKind.SERVICE))
        && context.self().has("spec.podCIDR")) {
      started = true;
      context.objects().all(ApiKind.POD).stream()
          .sorted(Comparator.comparing(pod -> pod.text("metadata.creationTimestamp")))
          .filter(pod -> !isMirror(pod))
          .forEach(this::run);
      statics.ifPresent(own ->
          own.listed(context.objects().all(ApiKind.POD).stream().filter(this::isMirror).toList()));
      context.runtime().pods().stream()
          .filter(uid ->
              !workers.containsKey(uid) && !(statics.isPresent() && StaticManifest.isStatic(uid)))
          .forEach(context.runtime()::removePod);
      disks.start();
      eviction.measureSoon();
    }
  }

  private void podChanged(CacheChange change) {
    if (started && isMirror(change.object())) {
      statics.orElseThrow().mirrorChanged(change.object().key(), change.after());
    } else if (started && !change.after().isEmpty()) {
      run(change.after());
    } else if (started) {
      Optional.ofNullable(workers.remove(change.before().uid()))
          .ifPresent(worker -> deferred.whenStarted(worker, worker::removed));
    }
  }

  private boolean isMirror(Tree pod) {
    return statics.isPresent() && Pods.isMirror(pod) && !context.runtime().isImported(pod.uid());
  }

  /** A new kubelet admits every pod again, even one that runs. */
  private void run(Tree pod) {
    if (!workers.containsKey(pod.uid())) {
      var worker = new PodWorker(context, disks, pod);
      if (Pods.isActive(pod) && !context.runtime().continues(pod.uid())) {
        new NodeAdmission(reporter.current(), unfinished(), reporter.hasMemoryPressure())
            .rejection(pod)
            .ifPresent(worker::fail);
      }
      workers.put(pod.uid(), worker);
      if (deferred.defer(worker)) {
        return;
      }
    }
    PodWorker worker = workers.get(pod.uid());
    deferred.whenStarted(worker, () -> worker.update(pod));
  }

  private List<PodWorker> unfinished() {
    return workers.values().stream().filter(worker -> !worker.isFinished()).toList();
  }
}
