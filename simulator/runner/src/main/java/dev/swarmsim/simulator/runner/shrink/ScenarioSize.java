package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * The size of a scenario, for progress output.
 *
 * @param faults steps that break or heal something
 * @param commands all other steps
 * @param clients clients that read and write
 * @param nodes machines
 * @param virtualNanos the length of the run
 */
public record ScenarioSize(int faults, int commands, int clients, int nodes, long virtualNanos) {

  /**
   * Returns the size of a scenario.
   *
   * @param endNanos when its run ends
   */
  public static ScenarioSize of(ScenarioSpec scenario, long endNanos) {
    int commands = (int) scenario.steps().stream().filter(ScenarioSize::isCommand).count();
    return new ScenarioSize(
        scenario.steps().size() - commands,
        commands,
        scenario.workload().stream().mapToInt(ClientsPlan::clients).sum(),
        scenario.cluster().nodes().size(),
        endNanos);
  }

  /** Returns whether a step is a command rather than a fault. */
  static boolean isCommand(Step step) {
    return !(step.action() instanceof Fault);
  }

  @Override
  public String toString() {
    String people = clients == 0 ? "" : String.format(Locale.ROOT, ", %d clients", clients);
    return String.format(
        Locale.ROOT,
        "%s, %s%s, %s, %s",
        Prose.count(faults, "fault"),
        Prose.count(commands, "command"),
        people,
        Prose.count(nodes, "node"),
        Durations.format(
            TimeUnit.MILLISECONDS.toNanos(TimeUnit.NANOSECONDS.toMillis(virtualNanos))));
  }
}
