package dev.swarmsim.sweep;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;

/** The last lines of a report: what a sweep has not compared or not tried. */
final class SweepNotes {
  private static final int MAX_ITEMS = 20;

  private final List<String> lines = new ArrayList<>();

  List<String> lines() {
    return List.copyOf(lines);
  }

  void add(String line) {
    lines.add(line);
  }

  /** Adds a line with a list, unless that is empty. */
  void add(String what, List<String> items) {
    if (items.size() > MAX_ITEMS) {
      add(
          "%s: %s and %d more"
              .formatted(
                  what, String.join(", ", items.subList(0, MAX_ITEMS)), items.size() - MAX_ITEMS));
    } else if (!items.isEmpty()) {
      add(what + ": " + String.join(", ", items));
    }
  }

  void addUncompared(Baseline baseline, IgnorePatterns ignored) {
    add("Differs by chance, so its value is not compared", baseline.chanceFields());
    add("Varies without a fault, so it is not counted", baseline.varyingEffects());
    add("Ignored", ignored.used());
    add("Nothing to ignore matches", ignored.unused());
    add("Never compared: the values of fields between two rests, and results outside the cluster");
  }

  /**
   * Adds what no trial covers.
   *
   * @param selected the number of the plan's trials that the user has selected
   */
  void addUntried(
      TrialPlan plan,
      int selected,
      ScenarioSpec scenario,
      Supervisor.Mode mode,
      SweepSettings settings) {
    boolean kubernetes = scenario.orchestrator().has(Capability.KUBERNETES_API);
    boolean operator = kubernetes && mode == Supervisor.Mode.CONTROLLER;
    add("Not tried, because only some runs send it", plan.occasional());
    if (selected < plan.trials().size()) {
      add(
          "Not tried, because not selected: "
              + Prose.count(plan.trials().size() - selected, "trial"));
    }
    if (scenario.cluster().managers().count() == 1) {
      add(
          "Not tried with a single manager: the loss of the quorum"
              + (operator && plan.acceptsStaleLists() ? ", a restart onto an old cache" : ""));
    }
    if (operator && !plan.acceptsStaleLists()) {
      add("Not tried, because no list has resourceVersion=0: a restart onto an old cache");
    }
    if (kubernetes && settings.account().isEmpty()) {
      add("Not tried without a service account: missing permissions");
    }
    if (mode == Supervisor.Mode.CONTROLLER) {
      add("Tried only once for a controller: writes that change nothing that is compared");
    }
    if (operator) {
      add("Never tried for a controller: two running copies, and the loss of its lease");
    }
    add(
        "Never tried: two faults in one run, and faults in "
            + (kubernetes ? "discovery, events, leases, logs and exec" : "pings, logs and attach"));
  }
}
