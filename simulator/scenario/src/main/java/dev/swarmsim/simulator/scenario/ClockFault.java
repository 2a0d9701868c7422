package dev.swarmsim.simulator.scenario;

import static dev.swarmsim.simulator.scenario.FaultKey.TARGET;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.LASTS;

import dev.swarmsim.simulator.scenario.text.Durations;
import java.util.List;
import java.util.Optional;

/** What is done to the clocks of machines, by which their Engines wait and date. */
public sealed interface ClockFault extends Fault {

  /** Returns this family's rows of the {@link FaultCatalogue}. */
  static List<FaultKind<?>> kinds() {
    var drift =
        FaultKey.optional("drift", ValueFormats.DRIFT_PPM, "how much too fast the clock runs");
    var jump =
        FaultKey.optional(
            "jump", ValueFormats.JUMP_NANOS, "how far the clock jumps; negative for back");
    return List.of(
        FaultKind.of(
                "clock",
                ClockFault.class,
                v ->
                    v.get(drift).isPresent()
                        ? new Drift(v.get(TARGET), v.get(drift).orElseThrow())
                        : new Jump(v.get(TARGET), v.get(jump).orElseThrow()))
            .key(TARGET, ClockFault::target)
            .key(drift, fault -> fault instanceof Drift d ? Optional.of(d.ppm()) : Optional.empty())
            .key(
                jump,
                fault -> fault instanceof Jump j ? Optional.of(j.byNanos()) : Optional.empty())
            .onlyIf(fault -> fault instanceof Drift || fault instanceof Jump)
            .require(
                v -> v.get(drift).isPresent() != v.get(jump).isPresent(),
                "clock needs either \"drift\", as in 200ppm, or \"jump\", as in 3s or -3s")
            .traits(LASTS)
            .random(
                "{any: [{clock: $NODES, drift: {any: [200ppm, -200ppm, 5000ppm, -5000ppm, 50000ppm,"
                    + " -50000ppm]}}, {clock: $NODES, jump: {any: [-1m, -5s, -300ms, 300ms, 5s,"
                    + " 1m]}}]}")
            .help("the clock either drifts or jumps", "{clock: m1, drift: 200ppm, for: 1m}"));
  }

  /** Returns the machines whose clocks are changed. */
  Target target();

  /**
   * The clock runs at another speed. When this ends it is as quick as before, and as wrong as it
   * has become.
   *
   * @param ppm by how many millionths too fast; negative for too slow
   */
  record Drift(Target target, long ppm) implements ClockFault {
    @Override
    public String toString() {
      return "clock of %s drifts by %dppm".formatted(target, ppm);
    }
  }

  /**
   * The clock is set forward or back. One that is set back stands still until the time it has shown
   * is over, because no Engine sees its clock go back. When this ends, one that was set back is set
   * right again; one that was set forward stays ahead, for it would have to stand still.
   *
   * @param byNanos by how much, in virtual nanoseconds; negative for back
   */
  record Jump(Target target, long byNanos) implements ClockFault {
    @Override
    public String toString() {
      return "clock of %s jumps by %s%s"
          .formatted(target, byNanos < 0 ? "-" : "", Durations.format(Math.abs(byNanos)));
    }
  }
}
