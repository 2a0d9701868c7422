package dev.swarmsim.kubernetes.kubelet;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;

/** The probes of one run of a container. Readiness and liveness wait for the startup probe. */
final class Prober {
  /** The reason of an event that states an assumption. */
  static final String NOT_SIMULATED = "NotSimulated";

  /** Receives what the probes find. */
  interface Listener {
    /** Called when the container has started up, or its readiness has changed. */
    void changed();

    /** Called when a startup or a liveness probe has failed too often. */
    void failed(String kind, Tree probe);

    void report(String type, String reason, String message);

    /** Returns whether probes pass now, if an annotation of the pod says so. */
    Optional<Boolean> annotatedResult();
  }

  private final KubeletContext context;
  private final Tree container;
  private final String id;
  private final Listener listener;
  private boolean started;
  private boolean ready;
  private boolean stopped;
  private boolean assumed;

  /**
   * Starts probing.
   *
   * @param wasReady whether the stored status shows this run as ready, which a new kubelet believes
   *     at first
   */
  Prober(
      KubeletContext context,
      Tree container,
      PodRuntime.Instance instance,
      boolean wasReady,
      Listener listener) {
    this.context = context;
    this.container = container;
    this.id = instance.id();
    this.listener = listener;
    this.started = wasReady || !container.has("startupProbe");
    this.ready = wasReady || !container.has("readinessProbe");
    for (String kind : List.of("startup", "readiness", "liveness")) {
      Tree probe = container.tree(kind + "Probe");
      if (!probe.isEmpty()) {
        // Readiness is probed as soon as the container runs, and the others at a random phase.
        long phase = kind.equals("readiness") ? 0 : context.random().nextLong(period(probe));
        context
            .timers()
            .after(
                instance.startedNanos()
                    + Times.seconds(probe.number("initialDelaySeconds"))
                    - context.timers().dateNanos()
                    + phase,
                () -> run(kind, probe, 0));
      }
    }
  }

  String id() {
    return id;
  }

  boolean isStarted() {
    return started;
  }

  boolean isReady() {
    return started && ready;
  }

  void stop() {
    stopped = true;
  }

  private static long period(Tree probe) {
    return Times.seconds(Math.max(1, probe.number("periodSeconds")));
  }

  /** Returns a handler whose named port is a number. */
  static Tree resolved(Tree handler, Tree container) {
    UnaryOperator<Tree> numbered =
        action -> action.put("port", Pods.port(List.of(container), action.get("port")));
    return handler.edit("httpGet", numbered).edit("tcpSocket", numbered);
  }

  /**
   * Probes once.
   *
   * @param streak the number of successes in a row, or the negative number of failures
   */
  private void run(String kind, Tree probe, long streak) {
    if (stopped || (kind.equals("startup") && started)) {
      return;
    }
    long dueNanos = context.timers().monotonicNanos() + period(probe);
    if (!started && !kind.equals("startup")) {
      context.timers().after(Times.SECOND, () -> run(kind, probe, 0));
      return;
    }
    perform(
        probe,
        (health, text) -> {
          if (!stopped) {
            long next =
                health == PodRuntime.Health.FAILED
                    ? Math.min(streak, 0) - 1
                    : Math.max(streak, 0) + 1;
            context
                .timers()
                .after(dueNanos - context.timers().monotonicNanos(), () -> run(kind, probe, next));
            report(kind, health, text);
            conclude(kind, probe, next);
          }
        });
  }

  private void perform(Tree probe, BiConsumer<PodRuntime.Health, String> done) {
    listener
        .annotatedResult()
        .ifPresentOrElse(
            passes ->
                context
                    .timers()
                    .after(
                        0,
                        () ->
                            done.accept(
                                passes ? PodRuntime.Health.PASSED : PodRuntime.Health.FAILED,
                                "the annotation " + SimAnnotations.HEALTH + " says so")),
            () ->
                context
                    .runtime()
                    .probe(
                        id,
                        resolved(probe, container),
                        Times.seconds(probe.number("timeoutSeconds")),
                        done));
  }

  private void report(String kind, PodRuntime.Health health, String text) {
    String subject = Character.toUpperCase(kind.charAt(0)) + kind.substring(1) + " probe";
    if (health == PodRuntime.Health.FAILED) {
      listener.report("Warning", "Unhealthy", subject + " failed: " + text);
    } else if (health == PodRuntime.Health.ASSUMED && !assumed) {
      assumed = true;
      listener.report("Normal", NOT_SIMULATED, subject + " is assumed to pass: " + text);
    }
  }

  private void conclude(String kind, Tree probe, long streak) {
    boolean passed = streak >= probe.number("successThreshold");
    boolean failed = -streak >= probe.number("failureThreshold");
    if (kind.equals("readiness") && (ready ? failed : passed)) {
      ready = passed;
      listener.changed();
    } else if (kind.equals("startup") && passed) {
      started = true;
      listener.changed();
    } else if (failed && !kind.equals("readiness")) {
      listener.failed(kind, probe);
    }
  }
}
