package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.flag.Converters;
import picocli.CommandLine.Option;

/** Restart policy flags. */
final class RestartOptions {
  private static final long DEFAULT_DELAY_NANOS = 5_000_000_000L;

  @Option(
      names = "--restart-condition",
      paramLabel = "CONDITION",
      description = "none, on-failure or any (default any).")
  private String condition;

  @Option(
      names = "--restart-delay",
      paramLabel = "DURATION",
      converter = Converters.Duration.class,
      description = "Delay before a restart (default 5s).")
  private Long delayNanos;

  @Option(
      names = "--restart-max-attempts",
      paramLabel = "N",
      converter = Converters.Uint.class,
      description = "Maximum number of restarts.")
  private Long maxAttempts;

  @Option(
      names = "--restart-window",
      paramLabel = "DURATION",
      converter = Converters.Duration.class,
      description = "The time in which attempts count.")
  private Long windowNanos;

  /**
   * @throws DockerException if the condition is unknown
   */
  void check() {
    applyTo(TaskSpec.newBuilder());
  }

  /** Applies the given flags to a spec, keeping its other settings. */
  void applyTo(TaskSpec.Builder task) {
    boolean given =
        condition != null || delayNanos != null || maxAttempts != null || windowNanos != null;
    if (given && !task.hasRestart()) {
      // One flag makes docker send the whole policy, with defaults for the rest.
      task.getRestartBuilder()
          .setCondition(RestartPolicy.Condition.ANY)
          .setDelay(DEFAULT_DELAY_NANOS);
    }
    if (condition != null) {
      task.getRestartBuilder().setCondition(condition(condition));
    }
    if (delayNanos != null) {
      task.getRestartBuilder().setDelay(delayNanos);
    }
    if (maxAttempts != null) {
      task.getRestartBuilder().setMaxAttempts(maxAttempts);
    }
    if (windowNanos != null) {
      task.getRestartBuilder().setWindow(windowNanos);
    }
  }

  private static RestartPolicy.Condition condition(String text) {
    return switch (text) {
      case "none" -> RestartPolicy.Condition.NONE;
      case "on-failure" -> RestartPolicy.Condition.ON_FAILURE;
      case "any" -> RestartPolicy.Condition.ANY;
      default -> throw DockerException.daemon("invalid RestartCondition: \"" + text + "\"");
    };
  }
}
