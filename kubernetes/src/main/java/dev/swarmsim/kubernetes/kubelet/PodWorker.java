package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.stream.IntStream;

/**
 * Runs one pod: its volumes, its network, and its containers, one start after the other. When the
 * pod ends, it stops them, the sidecars last and in reverse order.
 */
final class PodWorker implements ContainerContext.Owner {
  private static final long RETRY_NANOS = 10 * Times.SECOND;
  private static final long RESYNC_NANOS = 60 * Times.SECOND;

  /**
   * How long a deleted pod outlasts its containers. A real kubelet needs 1 to 2 s to stop the
   * sandbox and to notice that, and kubectl 1.34 relies on it: {@code delete} gets the pod, lists
   * it, and waits forever if a stateful set has replaced it in between.
   */
  private static final long TEARDOWN_NANOS = Times.SECOND;

  private final KubeletContext context;
  private final NodeDisks disks;
  private final PodInputs inputs;
  private final PodReporter reporter;
  private final SortedMap<String, Quantity> requests;
  private final List<ContainerWorker> containers = new ArrayList<>();
  private final List<ContainerWorker> main;
  private final String startTime;
  private final long arrivedNanos;
  private Tree pod;
  private Optional<PodFailure> failure = Optional.empty();
  private String address;
  private String phase;

  /**
   * What the volumes were last written from without an error. A resync of the same does nothing.
   */
  private List<Object> mountedSources = List.of();

  private boolean fetching;
  private boolean mounted;
  private boolean connected;
  private boolean removed;
  private boolean retrying;
  private boolean tearingDown;
  private boolean tornDown;
  private boolean syncing;
  private boolean syncsAgain;
  private long deadlineSeconds;

  PodWorker(KubeletContext context, NodeDisks disks, Tree pod) {
    this.disks = disks;
    this.context = context;
    this.pod = pod;
    this.inputs = new PodInputs(context, pod);
    this.reporter = new PodReporter(context, this::pod, this::actual);
    this.requests = Pods.resources(pod, "requests");
    this.startTime = pod.text("status.startTime", Times.format(context.timers().dateNanos()));
    this.arrivedNanos = context.timers().monotonicNanos();
    this.address = pod.text("status.podIP");
    this.phase = Pods.phase(pod);
    containers.addAll(workers(true, "spec.initContainers"));
    this.main = workers(false, "spec.containers");
    containers.addAll(main);
    if (!Pods.claims(pod).isEmpty() && runsAlready()) {
      disks.adopt(pod.uid());
    }
  }

  /** Returns whether the pod has mounted its volumes, even if not under this kubelet. */
  private boolean runsAlready() {
    return context.runtime().hadVolumes(pod.uid())
        || context.runtime().instances(pod.uid()).stream().anyMatch(PodRuntime.Instance::runs);
  }

  private List<ContainerWorker> workers(boolean init, String list) {
    return IntStream.range(0, pod.trees(list).size())
        .mapToObj(index -> new ContainerWorker(new ContainerContext(context, this, init, index)))
        .toList();
  }

  @Override
  public Tree pod() {
    return pod;
  }

  @Override
  public PodEnvironment environment() {
    return new PodEnvironment(context, withAddresses(), inputs);
  }

  @Override
  public long arrivedNanos() {
    return arrivedNanos;
  }

  /** Returns whether the pod has ended, so that it takes nothing of the node. */
  boolean isFinished() {
    return phase.equals("Succeeded") || phase.equals("Failed");
  }

  /** Returns whether the pod has its network, and so has statistics of its memory. */
  boolean isConnected() {
    return connected;
  }

  SortedMap<String, Quantity> requests() {
    return requests;
  }

  /** Takes a version of the pod from the API. */
  void update(Tree current) {
    Tree before = pod;
    pod = current;
    if (!fetching) {
      fetching = true;
      refresh(true);
    } else if (!before.labels().equals(pod.labels())
        || !before.annotations().equals(pod.annotations())) {
      // The downward API has them, and an annotation may decide the probes.
      context.runtime().wakeProbes();
      refresh(false);
    }
    if (!reporter.isOwnWrite(current)) {
      watchDeadline();
      sync();
    }
  }

  /** A deadline can be added or shortened, so the earliest timer is the right one. */
  private void watchDeadline() {
    long seconds = pod.number("spec.activeDeadlineSeconds");
    if (seconds != deadlineSeconds) {
      deadlineSeconds = seconds;
      context
          .timers()
          .after(
              Times.parse(startTime) + Times.seconds(seconds) - context.timers().dateNanos(),
              () -> {
                if (failure.isEmpty()) {
                  fail(
                      new PodFailure(
                          PodFailure.Cause.DEADLINE,
                          "DeadlineExceeded",
                          "Pod was active on the node longer than the specified deadline"));
                }
              });
    }
  }

  /** Ends the pod as Failed, unless it has ended. */
  void fail(PodFailure cause) {
    if (!isFinished() && !removed) {
      failure = Optional.of(cause);
      context.events().record(cause.notice(pod));
      sync();
    }
  }

  /** Called when the pod is gone from the API, even if its containers still run. */
  void removed() {
    removed(0, () -> {});
  }

  /** Stops the containers with a grace period, removes them, and then calls back. */
  void removed(long graceSeconds, Runnable done) {
    removed = true;
    pod =
        pod.with("metadata.deletionTimestamp", startTime)
            .with("metadata.deletionGracePeriodSeconds", graceSeconds);
    sync();
    if (containers.stream().anyMatch(ContainerWorker::isAlive)) {
      context.timers().after(Times.SECOND, () -> removed(graceSeconds, done));
    } else {
      context.runtime().removePod(pod.uid());
      done.run();
    }
  }

  private boolean mustEnd() {
    return !Pods.isActive(pod) || failure.isPresent() || isFinished();
  }

  private void refresh(boolean repeats) {
    if (mustEnd()) {
      return;
    }
    if (repeats && inputs.canChange()) {
      context.timers().routine().after(RESYNC_NANOS, () -> refresh(true));
    }
    inputs.refresh(() -> {
      List<Object> sources = List.of(pod, inputs.versions());
      if (!mustEnd() && !(repeats && Pods.isReady(pod) && sources.equals(mountedSources))) {
        List<String> errors = new PodVolumes(environment()).setUp();
        mountedSources = errors.isEmpty() ? sources : List.of();
        errors.forEach(error -> context.events().record(Notice.warning(pod, "FailedMount", error)));
        mounted |= (errors.isEmpty() && useDisks()) || context.runtime().hadVolumes(pod.uid());
        containers.forEach(ContainerWorker::retry);
        if (!mounted && !errors.isEmpty()) {
          retryLater();
        }
        sync();
      }
    });
  }

  /** Returns whether the pod has its disks; if not, it is refreshed when they are attached. */
  private boolean useDisks() {
    return disks.use(pod.uid(), inputs.disks(), () -> refresh(false)) || runsAlready();
  }

  @Override
  public void retryLater() {
    if (!retrying) {
      retrying = true;
      context
          .timers()
          .after(
              RETRY_NANOS + context.random().nextLong(RETRY_NANOS / 2),
              () -> {
                retrying = false;
                refresh(false);
              });
    }
  }

  /** Brings the containers one step closer to the spec. A call from within repeats the step. */
  @Override
  public void sync() {
    syncsAgain = true;
    if (syncing) {
      return;
    }
    syncing = true;
    while (syncsAgain) {
      syncsAgain = false;
      List<PodRuntime.Instance> instances = context.runtime().instances(pod.uid());
      containers.forEach(one -> one.observe(instances));
      boolean initFailed =
          containers.stream().anyMatch(one -> one.isInit() && one.isDone() && !one.hasSucceeded());
      if (mustEnd() || initFailed || main.stream().allMatch(ContainerWorker::isDone)) {
        end();
      } else if (mounted) {
        run();
      }
    }
    syncing = false;
    context
        .runtime()
        .setReady(
            pod.uid(),
            containers.stream()
                .allMatch(one -> one.isReady() || (one.isInit() && !one.isSidecar())));
    reporter.report();
  }

  private void run() {
    if (!connected) {
      address = context.runtime().connect(pod, context.self().text("spec.podCIDR"));
      connected = true;
    }
    boolean initialized = main.stream().anyMatch(ContainerWorker::hasCurrentRun);
    for (ContainerWorker container : containers) {
      container.run();
      boolean passed = container.isSidecar() ? container.isStarted() : container.isDone();
      if (container.isBusy() || (container.isInit() && !initialized && !passed)) {
        break;
      }
    }
    boolean waits =
        containers.stream()
            .anyMatch(
                one -> one.isInit() ? !one.isSidecar() && one.isRunning() : one.runs().isEmpty());
    phase = waits ? "Pending" : "Running";
  }

  private void end() {
    long seconds =
        Math.min(
            pod.number(
                "metadata.deletionGracePeriodSeconds",
                pod.number("spec.terminationGracePeriodSeconds")),
            failure.map(PodFailure::maxGraceSeconds).orElse(Long.MAX_VALUE));
    boolean awaited = false;
    for (ContainerWorker container : containers.reversed()) {
      container.end(Times.seconds(Math.max(1, seconds)), !container.isSidecar() || !awaited);
      awaited |= container.isRunning() && (container.isSidecar() || !container.isInit());
    }
    if (containers.stream().noneMatch(ContainerWorker::isAlive) && isTornDown()) {
      context.runtime().disconnect(pod.uid());
      connected = false;
      disks.release(pod.uid());
      if (!isFinished()) {
        boolean succeeded =
            failure.isEmpty() && main.stream().allMatch(ContainerWorker::hasSucceeded);
        phase = succeeded ? "Succeeded" : "Failed";
      }
    }
  }

  private boolean isTornDown() {
    if (!pod.isDeleting() || removed || isFinished()) {
      return true;
    } else if (!tearingDown) {
      tearingDown = true;
      context
          .timers()
          .after(
              TEARDOWN_NANOS,
              () -> {
                tornDown = true;
                sync();
              });
    }
    return tornDown;
  }

  private Tree withAddresses() {
    return PodStatuses.withAddresses(pod, context.address(), address);
  }

  /**
   * Returns whether a run from before the simulation is being started, after which a sync follows.
   */
  private boolean isResuming(ContainerWorker container) {
    return (container.isBusy() || !mounted)
        && context.runtime().resumes(pod.uid(), container.name());
  }

  /** Returns the pod with its present status; empty while none is to be written. */
  private Optional<Tree> actual() {
    boolean alive = containers.stream().anyMatch(ContainerWorker::isAlive);
    if (Pods.isFinished(pod) && !removed) {
      // A final status stays, and the pod is removed only after its containers.
      return Optional.of(pod).filter(_ -> !alive);
    } else if (removed || (tearingDown && !tornDown) || (alive && !mounted && !mustEnd())) {
      // The last term: a new kubelet would report a running pod as without a network for a moment.
      return Optional.empty();
    } else if (!mustEnd() && containers.stream().anyMatch(this::isResuming)) {
      return Optional.empty();
    }
    long nowNanos = context.timers().dateNanos();
    Optional<PodFailure> shown = failure.filter(_ -> isFinished());
    boolean rejected =
        address.isEmpty()
            && shown.filter(one -> one.cause() == PodFailure.Cause.ADMISSION).isPresent();
    Tree known =
        (rejected ? pod : withAddresses())
            .with("status.phase", phase)
            .with("status.startTime", startTime);
    Tree marked = shown.map(one -> one.mark(known, nowNanos)).orElse(known);
    Tree present =
        rejected
            ? PodStatuses.ofRejected(marked)
            : PodStatuses.of(marked, containers, connected, nowNanos);
    return context.runtime().isStillTrue(pod, present)
        ? Optional.empty()
        : Optional.of(TreeDecoder.normal(ApiKind.POD.type(), present));
  }
}
