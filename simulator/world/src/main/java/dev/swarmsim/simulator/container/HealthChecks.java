package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.HealthCheck;
import dev.swarmsim.simulator.container.shell.Printed;
import dev.swarmsim.simulator.container.shell.ProcessContext;
import dev.swarmsim.simulator.container.shell.Shell;
import dev.swarmsim.simulator.engine.HealthLog;
import dev.swarmsim.simulator.scenario.Behaviour;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Resolves a container's health check and runs its command. */
final class HealthChecks {
  static final HealthLog.Result PASSED = new HealthLog.Result(0, "");

  private HealthChecks() {}

  /**
   * Returns the effective health check; empty if there is none or it is disabled. It is the
   * service's check, with the image's command if the service sets none. An image has a check if the
   * scenario describes its health.
   */
  static Optional<HealthCheck> checkOf(ContainerSpec spec, Behaviour behaviour) {
    HealthCheck check = spec.getHealthCheck();
    boolean off = check.getTestCount() > 0 && check.getTest(0).equals("NONE");
    boolean defined = check.getTestCount() > 0 || behaviour.health().isPresent();
    return defined && !off ? Optional.of(check) : Optional.empty();
  }

  /** Returns the scenario's health model, or a default in which only the command decides. */
  static Behaviour.Health modelOf(Behaviour behaviour) {
    return behaviour.health().orElseGet(Behaviour.Health::good);
  }

  /**
   * Runs a check's command in the simulated shell. Unsupported commands succeed.
   *
   * @param context the container's files and working directory
   */
  static HealthLog.Result run(HealthCheck check, ProcessContext context) {
    List<String> words = check.getTestList();
    if (words.size() < 2) {
      return PASSED;
    }
    List<String> command =
        words.getFirst().equals("CMD-SHELL")
            ? List.of("sh", "-c", words.get(1))
            : words.subList(1, words.size());
    return CommandModel.of(command, context)
        .ended()
        .map(shell -> new HealthLog.Result(shell.status(), printed(shell)))
        .orElse(PASSED);
  }

  private static String printed(Shell shell) {
    return shell.printedAfter(0).stream().map(Printed::text).collect(Collectors.joining());
  }
}
