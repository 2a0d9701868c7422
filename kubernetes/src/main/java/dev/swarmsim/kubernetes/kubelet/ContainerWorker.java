package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Optional;

/**
 * Decides when one container of a pod is started, restarted and stopped.
 *
 * <p>The first restart is immediate. Each further one waits 10 s, doubling up to five minutes. A
 * run of more than ten minutes resets that, and so does another image.
 */
final class ContainerWorker implements ContainerStart.Listener {
  /**
   * The status shows an exit until the pod's next retry, and only then the back-off.
   *
   * <p>Kubernetes shows the first back-off immediately.
   */
  private static final long SHOWS_EXIT_NANOS = 10 * Times.SECOND;

  private final ContainerContext container;
  private final String name;
  private final boolean sidecar;
  private final AssumptionReport assumption;
  private final Backoff backoff = Backoff.ofContainers();
  private ImagePuller puller;
  private List<PodRuntime.Instance> runs = List.of();
  private Optional<Prober> prober = Optional.empty();
  private Optional<ContainerStop> stop = Optional.empty();
  private Optional<StartProblem> problem = Optional.empty();

  /** Whether a pull, a start or its hook is in progress. */
  private boolean busy;

  /** Whether the last attempt failed, and the pod's retry has not come yet. */
  private boolean failed;

  /** Whether the last run is this kubelet's, and not that of an earlier one. */
  private boolean startedHere;

  /** Whether the pod ends, so that nothing is started any more. */
  private boolean ending;

  /** The run whose {@code postStart} has not succeeded. */
  private String hookedId = "";

  /** The run that was stopped in order to be replaced, whatever its exit code. */
  private String replacedId = "";

  private Runnable cancelRestart = () -> {};

  ContainerWorker(ContainerContext container) {
    this.container = container;
    this.name = container.name();
    this.sidecar = container.init() && Pods.isSidecar(container.spec());
    this.assumption = new AssumptionReport(container);
    this.puller = new ImagePuller(container);
  }

  Tree spec() {
    return container.spec();
  }

  String name() {
    return name;
  }

  boolean isInit() {
    return container.init();
  }

  boolean isSidecar() {
    return sidecar;
  }

  /** Returns its last two runs, the older first. One counts only when its hook has ended. */
  List<PodRuntime.Instance> runs() {
    return isInHook() ? runs.subList(0, runs.size() - 1) : runs;
  }

  private boolean isInHook() {
    return isRunning() && runs.getLast().id().equals(hookedId);
  }

  /** Returns why it does not start; empty if it is not meant to. */
  Optional<StartProblem> problem() {
    return problem.filter(_ -> !container.pod().isDeleting() && !isDone());
  }

  /** Returns whether it is being started, for which the pod's later containers wait. */
  boolean isBusy() {
    return busy;
  }

  /** Returns whether it runs, or the runtime is about to run it. */
  boolean isAlive() {
    return isRunning() || (busy && hookedId.isEmpty());
  }

  boolean isRunning() {
    return !runs.isEmpty() && runs.getLast().runs();
  }

  /** Returns whether it has been started since the pod last got its network. */
  boolean hasCurrentRun() {
    return !runs.isEmpty() && runs.getLast().current();
  }

  boolean hasSucceeded() {
    return !runs.isEmpty() && !isRunning() && runs.getLast().exitCode() == 0;
  }

  boolean isStarted() {
    return prober.filter(Prober::isStarted).isPresent();
  }

  boolean isReady() {
    return (isInit() && !sidecar) ? hasSucceeded() : prober.filter(Prober::isReady).isPresent();
  }

  private String restartPolicy() {
    return sidecar ? "Always" : container.pod().text("spec.restartPolicy");
  }

  /** Returns whether it has ended, and is not to run again. */
  boolean isDone() {
    if (runs.isEmpty() || isRunning() || sidecar || runs.getLast().id().equals(replacedId)) {
      return false;
    }
    // After the node's restart, a pod gets a new network and is initialized again.
    return restartPolicy().equals("Never")
        || (hasSucceeded() && (isInit() ? hasCurrentRun() : restartPolicy().equals("OnFailure")));
  }

  /** Takes what the runtime has of the pod. */
  void observe(List<PodRuntime.Instance> instances) {
    if (!spec().text("image").equals(puller.image())) {
      puller = new ImagePuller(container);
      backoff.reset();
      retry();
    }
    List<PodRuntime.Instance> own =
        instances.stream().filter(one -> one.name().equals(name)).toList();
    runs = own.subList(Math.max(0, own.size() - 2), own.size());
    own.subList(0, own.size() - runs.size()).forEach(old -> container.runtime().remove(old.id()));
    if (prober.isPresent() && !isRunning()) {
      prober.get().stop();
      prober = Optional.empty();
    }
    if (!busy && !runs.isEmpty()) {
      assumption.observe(runs.getLast());
    }
    if (isRunning() && !isInHook() && prober.isEmpty()) {
      prober = Optional.of(new Prober(container, runs.getLast(), !startedHere, this::probeFailed));
    }
  }

  /** Allows another attempt after a failure. */
  void retry() {
    failed = false;
  }

  /** Takes the next step towards a running container. */
  void run() {
    if (isRunning()) {
      if (!runs.getLast().image().equals(puller.image()) && (sidecar || !isInit())) {
        replace("definition changed", Tree.EMPTY);
      }
    } else if (!busy && !failed && !isDone() && !backsOff()) {
      busy = true;
      hookedId = "";
      ImagePuller asked = puller;
      asked.ensure(() -> start(asked.image()), this::failed);
    }
  }

  private boolean backsOff() {
    if (runs.isEmpty()) {
      return false;
    }
    PodRuntime.Instance last = runs.getLast();
    if (last.startedNanos() > 0) {
      backoff.resetAfter(last.finishedNanos() - last.startedNanos());
    }
    long waitedNanos = container.timers().dateNanos() - last.finishedNanos();
    if (backoff.nanos() == 0 || waitedNanos >= backoff.nanos()) {
      return false;
    }
    String pod = container.podInMessages();
    var waits =
        new StartProblem(
            "CrashLoopBackOff",
            "back-off %s restarting failed container=%s pod=%s"
                .formatted(Times.duration(backoff.nanos()), name, pod));
    // Each write to a mirror pod causes another sync, so a static pod does not wait for the retry.
    if (waitedNanos >= SHOWS_EXIT_NANOS
        || container.pod().annotations().get(StaticManifest.SOURCE) != null) {
      problem = Optional.of(waits);
    }
    container.log(waits);
    container.warn("BackOff", "Back-off restarting failed container " + name + " in pod " + pod);
    failed = true;
    container.owner().retryLater();
    cancelRestart.run();
    cancelRestart =
        container
            .timers()
            .after(
                backoff.nanos() - waitedNanos,
                () -> {
                  retry();
                  container.owner().sync();
                });
    return true;
  }

  private void start(String pulled) {
    if (ending || !pulled.equals(puller.image())) {
      finishAttempt();
    } else {
      startedHere = true;
      if (!runs.isEmpty()) {
        backoff.next();
      }
      new ContainerStart(container, this).begin(runs.isEmpty() ? 0 : runs.getLast().attempt() + 1);
    }
  }

  @Override
  public void hooking(String id) {
    hookedId = id;
    container.owner().sync();
  }

  @Override
  public void started() {
    hookedId = "";
    problem = Optional.empty();
    finishAttempt();
  }

  @Override
  public void hookFailed(StartProblem cause) {
    stop(graceNanos(Tree.EMPTY), "FailedPostStartHook", true);
    failed(cause);
  }

  @Override
  public void failed(StartProblem cause) {
    container.log(cause);
    problem = Optional.of(cause);
    failed = true;
    container.owner().retryLater();
    finishAttempt();
  }

  private void finishAttempt() {
    busy = false;
    container.owner().sync();
  }

  private void probeFailed(String kind, Tree probe) {
    String cause = "failed " + kind + " probe";
    container.runtime().noteStop(runs.getLast().id(), cause);
    if (restartPolicy().equals("Never")) {
      stop(graceNanos(probe), "Container " + name + " " + cause, true);
    } else {
      replace(cause, probe);
    }
  }

  private void replace(String cause, Tree probe) {
    replacedId = runs.getLast().id();
    stop(
        graceNanos(probe),
        (sidecar ? "Init container %s %s" : "Container %s %s, will be restarted")
            .formatted(name, cause),
        true);
  }

  private long graceNanos(Tree probe) {
    return Times.seconds(
        probe.number(
            "terminationGracePeriodSeconds",
            container.pod().number("spec.terminationGracePeriodSeconds")));
  }

  /**
   * Stops it for good, because its pod ends.
   *
   * @param turn whether the containers that must end before it have ended
   */
  void end(long graceNanos, boolean turn) {
    ending = true;
    prober.ifPresent(Prober::keepOnlyReadiness);
    stop(graceNanos, "Stopping container " + name, turn);
  }

  private void stop(long graceNanos, String message, boolean turn) {
    if (isRunning()) {
      String id = runs.getLast().id();
      if (stop.filter(one -> one.id().equals(id)).isEmpty()) {
        stop = Optional.of(new ContainerStop(container, id, graceNanos, message));
      }
      stop.orElseThrow().proceed(graceNanos, turn);
    }
  }
}
