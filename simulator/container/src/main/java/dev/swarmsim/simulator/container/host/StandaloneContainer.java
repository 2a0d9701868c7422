package dev.swarmsim.simulator.container.host;

import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.container.RegistryProcess;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ContainerPlan;
import dev.swarmsim.simulator.engine.EngineErrors;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.LogEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/**
 * A standalone container, with Docker's restart policy and auto-removal.
 *
 * <p>The restart delay starts at 100 ms and doubles up to one minute. It is reset when the
 * container has run for ten seconds (moby, restartmanager).
 */
public final class StandaloneContainer implements HostContainer {
  private static final long FIRST_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long MAX_WAIT_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final long GOOD_RUN_NANOS = TimeUnit.SECONDS.toNanos(10);
  private static final long AUTO_REMOVE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);
  private static final int BAD_REQUEST = 400;

  private final ContainerPlatform platform;
  private final ContainerLifecycle lifecycle;
  private final StandaloneContainers.Listener listener;
  private final List<LogEntry> earlierLines = new ArrayList<>();
  private final CompletableFuture<Void> created = new CompletableFuture<>();
  private final CompletableFuture<Void> removed = new CompletableFuture<>();
  private CompletableFuture<Void> starting = new CompletableFuture<>();
  private long waitNanos = FIRST_WAIT_NANOS;
  private boolean stoppedByUser;
  private boolean stoppedByDaemon;

  /** Whether a stop was requested, which kills the container after the grace period. */
  private boolean stopRequested;

  StandaloneContainer(
      ContainerPlatform platform,
      ContainerPlan plan,
      String[] streamNames,
      StandaloneContainers.Listener listener) {
    this.platform = platform;
    this.listener = listener;
    this.lifecycle =
        new ContainerLifecycle(
            platform.containerHost(this::onEvent, _ -> running(), _ -> Map.of()),
            plan,
            platform.behaviour(plan.task()),
            streamNames);
  }

  @Override
  public Container container() {
    return lifecycle.container().orElseThrow();
  }

  @Override
  public ContainerLifecycle lifecycle() {
    return lifecycle;
  }

  /** Returns whether the container has been created. */
  boolean exists() {
    return lifecycle.container().isPresent();
  }

  /** Creates the container. */
  CompletableFuture<Void> create(String command) {
    lifecycle.prepare(command);
    return created;
  }

  /** Allocates addresses and ports and starts the container; completes when its process runs. */
  public CompletableFuture<Void> start() {
    if (lifecycle.isActive() || removed.isDone()) {
      return starting;
    }
    starting = new CompletableFuture<>();
    try {
      listener.allocateEndpoints(this);
    } catch (EngineException unavailable) {
      lifecycle.startFailed(unavailable);
      startFailed(unavailable);
      return starting;
    }
    stoppedByUser = false;
    stoppedByDaemon = false;
    stopRequested = false;
    earlierLines.addAll(lifecycle.logEntries());
    lifecycle.start();
    return starting;
  }

  /**
   * A failed start is not retried, whatever the restart policy (moby, {@code daemon/monitor.go}).
   */
  private void startFailed(EngineException error) {
    starting.completeExceptionally(error);
    if (plan().autoRemove()) {
      autoRemove();
    }
  }

  @Override
  public CompletableFuture<Integer> stop(long graceNanos) {
    stoppedByUser = true;
    if (container().state() == Container.State.RESTARTING) {
      lifecycle.cancel();
      lifecycle.edit(known -> known.with(Container.State.EXITED));
      return CompletableFuture.completedFuture(container().exitCode());
    }
    CompletableFuture<Integer> ended = lifecycle.nextEnd();
    stopRequested = true;
    lifecycle.stopByUser(graceNanos);
    return ended;
  }

  @Override
  public void kill() {
    stoppedByUser = true;
    stopRequested = false;
    lifecycle.kill(ContainerLifecycle.KILLED);
  }

  /** Returns a future that completes when the container is removed. */
  public CompletableFuture<Void> removal() {
    return removed;
  }

  /** Returns the output of all runs of the container, oldest line first. */
  @Override
  public List<LogEntry> logEntries() {
    var lines = new ArrayList<>(earlierLines);
    lines.addAll(lifecycle.logEntries());
    return lines;
  }

  /** Updates the container's record without affecting its lifecycle. */
  public void edit(UnaryOperator<Container> change) {
    lifecycle.edit(change);
  }

  private ContainerPlan plan() {
    return container().own().orElseThrow();
  }

  private void running() {
    RegistryProcess.of(lifecycle).ifPresent(RegistryProcess::requirePushes);

    starting.complete(null);
  }

  private void onEvent(ContainerEvent event) {
    switch (event) {
      case ContainerEvent.Prepared made -> {
        listener.onEvent(container(), "create");
        created.complete(null);
      }
      case ContainerEvent.PrepareFailed failed ->
          created.completeExceptionally(new EngineException(BAD_REQUEST, failed.reason()));
      case ContainerEvent.Failed failed -> startFailed(lifecycle.startError().orElseThrow());
      case ContainerEvent.Started healthy -> {
        // A start waits for the process, not for the health check.
      }
      case ContainerEvent.Exited exited -> ended(exited.code());
      case ContainerEvent.Stopped stopped -> ended(stopped.code());
    }
  }

  private void ended(int exitCode) {
    Container now = container();
    if (stopRequested && exitCode == ContainerLifecycle.KILLED) {
      listener.onEvent(now, "kill");
    }
    listener.onEvent(now, "die");
    if (!stoppedByUser && !stoppedByDaemon && plan().restart().again(exitCode, now.restarts())) {
      boolean ranWell = now.endedAtNanos() - now.startedAtNanos() >= GOOD_RUN_NANOS;
      waitNanos = ranWell ? FIRST_WAIT_NANOS : waitNanos;
      lifecycle.edit(Container::restarting);
      var _ = platform.after(waitNanos, this::restart);
      waitNanos = Math.min(2 * waitNanos, MAX_WAIT_NANOS);
    } else if (plan().autoRemove()) {
      // Give attached clients time to read the output first.
      var _ = platform.after(AUTO_REMOVE_NANOS, this::autoRemove);
    }
  }

  private void autoRemove() {
    // The container is active again after "docker restart".
    if (!removed.isDone() && !lifecycle.isActive()) {
      listener.onAutoRemove(this);
    }
  }

  private void restart() {
    boolean stillWaits =
        !removed.isDone() && exists() && container().state() == Container.State.RESTARTING;
    if (stillWaits) {
      var _ = start();
    }
  }

  /** Returns whether the restart policy starts the container when the daemon starts. */
  boolean startsWithDaemon() {
    ContainerPlan.Restart.When when = plan().restart().when();
    return switch (when) {
      case ALWAYS -> true;
      case UNLESS_STOPPED -> !stoppedByUser;
      case ON_FAILURE -> !stoppedByUser && container().exitCode() != 0;
      case NO -> false;
    };
  }

  /** Suspends the restart policy until the next start, because the daemon is shutting down. */
  void suspendRestarts() {
    stoppedByDaemon = true;
    if (!lifecycle.runs()) {
      end(container().exitCode());
    }
  }

  /** Terminates the container without publishing an event. */
  void end(int exitCode) {
    lifecycle.end(exitCode, false);
    if (exists() && container().state() == Container.State.RESTARTING) {
      lifecycle.edit(known -> known.with(Container.State.EXITED));
    }
  }

  /** Kills the container and completes its removal. */
  void remove() {
    lifecycle.end(ContainerLifecycle.KILLED, false);
    lifecycle.cancel();
    starting.completeExceptionally(EngineErrors.noSuchContainer(container().id()));
    removed.complete(null);
  }
}
