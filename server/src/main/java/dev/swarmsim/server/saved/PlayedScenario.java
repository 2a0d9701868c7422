package dev.swarmsim.server.saved;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;

/**
 * A scenario as a live world plays it: its steps, without its expectations.
 *
 * @param beginsNanos the time of the file that the page shows as 0:00
 * @param notes how this differs from a run of the file
 */
public record PlayedScenario(ScenarioSpec scenario, long beginsNanos, List<String> notes) {
  /**
   * Makes a file's random choices, and shifts its steps to the page's clock.
   *
   * @param afterBoot whether that clock starts after the boot, as that of a served cluster does. It
   *     cannot if a step comes earlier
   */
  public static PlayedScenario of(ScenarioSpec file, boolean afterBoot) {
    ScenarioSpec scenario = ScenarioGenerator.concrete(file, file.seed());
    var notes = new ArrayList<String>();
    notes.add("The page plays the steps, and swarmsim run checks the expectations.");
    if (!scenario.workload().isEmpty() || scenario.liveness().isPresent()) {
      notes.add(
          "The page leaves out the keys workload and liveness, so its events differ from those of a"
              + " run.");
    }

    var steps = new ArrayList<>(scenario.steps());
    if (steps.removeIf(step -> step.action() instanceof Action.Skip)) {
      notes.add("The page plays the time that the step skip leaves out.");
    }
    // The times of an answer are those of a run.
    long leadNanos = afterBoot && scenario.exercise().isEmpty() ? bootLeadNanos(scenario) : 0;
    boolean shifts = leadNanos > 0 && steps.stream().allMatch(step -> step.atNanos() >= leadNanos);
    if (shifts) {
      steps.replaceAll(step -> step.at(step.atNanos() - leadNanos));
      notes.add(
          "Its clock starts after the boot, at " + Durations.format(leadNanos) + " of the file.");
    }
    return new PlayedScenario(scenario.but().steps(steps).build(), shifts ? leadNanos : 0, notes);
  }

  private static long bootLeadNanos(ScenarioSpec scenario) {
    return WorldStage.forRun(scenario, RunOptions.DEFAULT).cluster().bootLeadNanos();
  }
}
