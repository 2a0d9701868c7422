package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.agent.ContainerEvent;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.json.ContainerSettings;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.random.RandomGenerator;

/**
 * The ways in which a container ends: its planned exit, a stop, a kill, or a failed health check.
 * {@link ContainerLifecycle} documents the methods that it delegates.
 */
final class ContainerExit {
  private static final String UNHEALTHY = "dockerexec: unhealthy container";

  private final ContainerHost host;
  private final Task task;
  private final Behaviour behaviour;
  private final Function<String, RandomGenerator> random;
  private final OneShotTimer timer;
  private final ContainerStatus status;
  private final Processes processes;
  private final ContainerHealth health;
  private final ExitTimer exitTimer;
  private final List<CompletableFuture<Integer>> awaitEnd = new ArrayList<>();

  /** Number of active faults that hang the process. */
  private int hangs;

  /** Whether a stop or kill is in progress, which overrides the command's planned exit. */
  private boolean stopping;

  private Optional<MemoryUse> memory = Optional.empty();
  private Optional<SharedMemory.Kill> memoryKill = Optional.empty();

  ContainerExit(
      ContainerHost host,
      Task task,
      Behaviour behaviour,
      Function<String, RandomGenerator> random,
      OneShotTimer timer,
      ContainerStatus status,
      Processes processes,
      ContainerHealth health) {
    this.host = host;
    this.task = task;
    this.behaviour = behaviour;
    this.random = random;
    this.timer = timer;
    this.status = status;
    this.processes = processes;
    this.health = health;
    this.exitTimer = new ExitTimer(host, timer, end -> exited(end.code(), "", end.outOfMemory()));
  }

  boolean isStopping() {
    return stopping;
  }

  boolean isDueBy(long ageNanos) {
    return exitTimer.isDueBy(ageNanos);
  }

  /** Forgets the stop of the previous run, before the processes begin again. */
  void reset() {
    stopping = false;
  }

  /** Schedules the planned exit of a container that has just started. */
  void begin() {
    exitTimer.begin(planExit());
    useMemory(status.get().startedAtNanos());
  }

  private void useMemory(long sinceNanos) {
    memoryKill = Optional.empty();
    memory = PlannedExit.memoryUse(behaviour, sinceNanos, () -> random.apply("exit"));
    memory.ifPresent(use -> host.sharedMemory().ifPresent(shared -> shared.add(this, use)));
  }

  long memoryBytes() {
    return memory.map(use -> use.bytesAt(host.nowNanos())).orElse(0L);
  }

  boolean memoryGrows() {
    return memory.filter(use -> use.memory().growsBytes() > 0).isPresent();
  }

  long oomScoreAdjustment() {
    return ContainerSettings.of(status.get()).host().number("OomScoreAdj");
  }

  void killForMemory(SharedMemory.Kill why) {
    memoryKill = Optional.of(why);
    exited(ContainerLifecycle.KILLED, "", true);
  }

  Optional<SharedMemory.Kill> memoryKill() {
    return memoryKill;
  }

  /** Schedules the planned exit of an imported container. */
  void adopt() {
    exitTimer.adopt(
        planExit(),
        processes.ageNanos(),
        !behaviour.exits().isEmpty() || behaviour.memory().isPresent());
    // It is known to fit, however old it is.
    useMemory(host.nowNanos());
  }

  private Optional<PlannedExit> planExit() {
    long start = status.get().startedAtNanos();
    return PlannedExit.of(
        behaviour,
        status.get().task().getSpec(),
        processes::exit,
        start,
        host.plan(),
        random.apply("exit"));
  }

  void reschedule() {
    if (!stopping && processes.running()) {
      exitTimer.reschedule(planExit(), processes.ageNanos());
    }
  }

  void pause() {
    exitTimer.pause();
  }

  void resume() {
    exitTimer.resume();
  }

  void hang(boolean now) {
    hangs += now ? 1 : -1;
  }

  boolean hangs() {
    return hangs > 0;
  }

  /** Stops a task's container. An unhealthy process ignores SIGTERM, so it is killed. */
  void stopUnhealthy() {
    health.end();
    stopping = true;
    long grace = Defaults.stopGracePeriodNanos(task.getSpec().getContainer());
    timer.after(grace, () -> exited(ContainerLifecycle.KILLED, UNHEALTHY, false));
  }

  void stop(long graceNanos) {
    if (!status.runs()) {
      status.setStarting(false);
      int code = status.container().map(Container::exitCode).orElse(0);
      timer.after(0, () -> host.notifyAgent(new ContainerEvent.Stopped(task.getId(), code)));
      return;
    }
    terminate(
        graceNanos, code -> ended(new ContainerEvent.Stopped(task.getId(), code), code, false));
  }

  void stopByUser(long graceNanos) {
    if (status.runs()) {
      // In Docker, a negative timeout means no limit.
      terminate(graceNanos < 0 ? Long.MAX_VALUE : graceNanos, code -> exited(code, "", false));
    }
  }

  private void terminate(long graceNanos, IntConsumer ended) {
    Container now = status.get();
    var reaction =
        StopReaction.of(
            now,
            hangs > 0,
            behaviour.stop(),
            processes.ageNanos(),
            processes.commandModel(),
            () -> host.slowed(behaviour.stop().takes().draw(random.apply("stop"))));
    if (reaction.needsNanos() == StopReaction.NEVER && graceNanos == Long.MAX_VALUE) {
      return;
    }
    processes.sendSigterm();
    boolean killed = reaction.needsNanos() > graceNanos;
    health.end();
    stopping = true;
    timer.after(
        killed
            ? graceNanos + host.slowed(behaviour.stop().killing().draw(random.apply("kill")))
            : reaction.needsNanos(),
        () -> ended.accept(killed ? ContainerLifecycle.KILLED : reaction.code()));
  }

  void kill(int code) {
    if (status.runs()) {
      exited(code, "", false);
    }
  }

  void end(int code, boolean outOfMemory) {
    boolean ran = status.runs();
    close(code, outOfMemory);
    if (ran) {
      notifyWaiters(code);
    }
  }

  void cancel() {
    status.setStarting(false);
    timer.cancel();
    health.end();
  }

  CompletableFuture<Integer> nextEnd() {
    var waits = new CompletableFuture<Integer>();
    awaitEnd.add(waits);
    return waits;
  }

  private void exited(int code, String reason, boolean outOfMemory) {
    if (outOfMemory) {
      host.publish(status.get(), "oom");
    }
    ended(new ContainerEvent.Exited(task.getId(), code, reason), code, outOfMemory);
  }

  /** Records the exit and notifies the agent before any client that waits for it. */
  private void ended(ContainerEvent event, int code, boolean outOfMemory) {
    close(code, outOfMemory);
    host.notifyAgent(event);
    notifyWaiters(code);
  }

  private void close(int code, boolean outOfMemory) {
    cancel();
    if (memory.isPresent()) {
      memory = Optional.empty();
      host.sharedMemory().ifPresent(shared -> shared.remove(this));
    }
    if (status.runs()) {
      stopping = true;
      processes.end(code);
      status.edit(known -> known.ended(host.nowNanos(), code, outOfMemory));
    }
  }

  private void notifyWaiters(int code) {
    List<CompletableFuture<Integer>> waiting = List.copyOf(awaitEnd);
    awaitEnd.clear();
    waiting.forEach(waits -> waits.complete(code));
  }
}
