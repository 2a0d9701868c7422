package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.HealthLog;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** Runs a container's health check, and records the results in the container. */
final class ContainerHealth implements HealthProbe.Listener {
  private final ContainerHost host;
  private final Behaviour behaviour;
  private final ContainerStatus status;
  private final Processes processes;
  private final Consumer<Container.Health> verdicts;
  private Optional<HealthProbe> probe = Optional.empty();

  /** Number of active faults that fail the health check. */
  private int faults;

  /**
   * @param verdicts receives each verdict of the probe, after it is recorded
   */
  ContainerHealth(
      ContainerHost host,
      Behaviour behaviour,
      ContainerStatus status,
      Processes processes,
      Consumer<Container.Health> verdicts) {
    this.host = host;
    this.behaviour = behaviour;
    this.status = status;
    this.processes = processes;
    this.verdicts = verdicts;
  }

  private Optional<HealthCheck> check() {
    return HealthChecks.checkOf(processes.program().healthSpec(), behaviour);
  }

  /** Returns the health check, if there is one that can run. */
  Optional<HealthCheck> runnableCheck() {
    return check().filter(HealthChecks::isRunnable);
  }

  /** Returns whether there is a health check that has yet to give its first verdict. */
  boolean isPending() {
    Container.Health health = status.get().health();
    return health == Container.Health.STARTING
        || (health == Container.Health.NONE && check().isPresent());
  }

  void begin(Optional<HealthCheck> check, Function<String, RandomGenerator> random) {
    probe =
        check.map(known ->
            new HealthProbe(
                known, HealthChecks.modelOf(behaviour), host, random.apply("health"), this));
    probe.ifPresent(HealthProbe::begin);
  }

  void end() {
    probe.ifPresent(HealthProbe::end);
  }

  Optional<String> assumption() {
    return probe.flatMap(HealthProbe::assumption);
  }

  /** Adds ({@code true}) or removes one fault that makes every probe fail. */
  void fail(boolean now) {
    faults += now ? 1 : -1;
    probe.ifPresent(known -> known.failing(faults > 0));
  }

  boolean isFaulty() {
    return faults > 0;
  }

  @Override
  public Optional<CheckProcess> start(HealthCheck check) {
    return behaviour.health().isPresent()
        ? Optional.empty()
        : Optional.of(new CheckProcess(processes, host, check.getTestList()));
  }

  @Override
  public void probed(HealthLog.Entry entry, long failures) {
    status.edit(known -> known.with(known.healthLog().with(entry, failures)));
  }

  @Override
  public long unchangedUntilNanos() {
    long wakesNanos = behaviour.health().isPresent() ? Long.MAX_VALUE : processes.wakesNanos();
    return wakesNanos == Long.MAX_VALUE ? wakesNanos : status.get().startedAtNanos() + wakesNanos;
  }

  @Override
  public void healthy() {
    record(Container.Health.HEALTHY);
  }

  @Override
  public void unhealthy() {
    record(Container.Health.UNHEALTHY);
  }

  private void record(Container.Health health) {
    if (status.get().health() != health) {
      status.edit(known -> known.with(health));
      host.publish(status.get(), "health_status: " + health.word());
    }
    verdicts.accept(health);
  }
}
