package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.flag.Converters;
import picocli.CommandLine.Option;

/** Update policy flags. */
final class UpdateOptions {
  @Option(
      names = "--update-parallelism",
      paramLabel = "N",
      converter = Converters.Uint.class,
      description = "Tasks changed at the same time; 0 is all (default 1).")
  private Long parallelism;

  @Option(
      names = "--update-delay",
      paramLabel = "DURATION",
      converter = Converters.Duration.class,
      description = "Pause between changes (default 0s).")
  private Long delayNanos;

  @Option(
      names = "--update-failure-action",
      paramLabel = "ACTION",
      description = "Action after too many failures (default pause).")
  private String failureAction;

  @Option(
      names = "--update-monitor",
      paramLabel = "DURATION",
      converter = Converters.Duration.class,
      description = "How long a changed task is watched (default 5s).")
  private Long monitorNanos;

  @Option(
      names = "--update-max-failure-ratio",
      paramLabel = "RATIO",
      converter = Converters.Ratio.class,
      description = "Tolerated failure ratio (default 0).")
  private Float maxFailureRatio;

  @Option(
      names = "--update-order",
      paramLabel = "ORDER",
      description = "stop-first or start-first (default stop-first).")
  private String order;

  /**
   * @throws DockerException if the action or the order is unknown
   */
  void check() {
    applyTo(ServiceSpec.newBuilder());
  }

  /** Applies the given flags to a spec, keeping its other settings. */
  void applyTo(ServiceSpec.Builder service) {
    boolean known = service.hasUpdate();
    var config = new UpdateSettings(service.getUpdateBuilder(), "update");
    if (!config.apply(
        known, parallelism, delayNanos, failureAction, monitorNanos, maxFailureRatio, order)) {
      service.clearUpdate();
    }
  }
}
