package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.SeenEffect;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What a real cluster did, beside what a run did. */
public record OutageComparison(List<Row> rows, List<Shortage> shortages) {
  /**
   * An effect and the nearest time at which the run had it.
   *
   * @param simulatedNanos empty if its condition never turned true
   */
  public record Row(SeenEffect real, Optional<Long> simulatedNanos) {
    public boolean agrees() {
      return simulatedNanos
          .filter(nanos -> Math.abs(nanos - real.timeNanos()) <= real.withinNanos())
          .isPresent();
    }

    /** Returns how the run differs, such as "4m earlier". */
    public String difference() {
      if (simulatedNanos.isEmpty()) {
        return "did not happen";
      }
      long nanos = simulatedNanos.get() - real.timeNanos();
      return nanos == 0
          ? "none"
          : Prose.duration(Math.abs(nanos)) + (nanos < 0 ? " earlier" : " later");
    }
  }

  /**
   * How long a workload of the run had too few ready units, and how long it had none.
   *
   * @param lasts whether it still had too few at the end
   */
  public record Shortage(String workload, long shortNanos, long downNanos, boolean lasts) {}

  /** Returns the tables to show, each as its heading and its rows. */
  public List<List<List<String>>> tables() {
    var effects = new ArrayList<List<String>>();
    effects.add(List.of("effect", "real", "simulated", "difference"));
    for (Row row : rows) {
      effects.add(
          List.of(
              row.real().that().text(),
              Prose.duration(row.real().timeNanos()),
              row.simulatedNanos().map(Prose::duration).orElse("-"),
              row.difference()));
    }
    var workloads = new ArrayList<List<String>>();
    workloads.add(
        List.of("in the simulation", "too few ready for", "none ready for", "at the end"));
    for (Shortage one : shortages) {
      workloads.add(
          List.of(
              one.workload(),
              Prose.duration(one.shortNanos()),
              Prose.duration(one.downNanos()),
              one.lasts() ? "too few" : "enough"));
    }
    return shortages.isEmpty() ? List.of(effects) : List.of(effects, workloads);
  }
}
