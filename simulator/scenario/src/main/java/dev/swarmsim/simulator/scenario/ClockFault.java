package dev.swarmsim.simulator.scenario;

import static dev.swarmsim.simulator.scenario.FaultKey.TARGET;
import static dev.swarmsim.simulator.scenario.FaultKind.Trait.LASTS;

import dev.swarmsim.simulator.base.text.Durations;
import java.util.List;
import java.util.Optional;

/**
 * Faults of a machine's clocks. Drift affects timers and dates; a jump affects only dates.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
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
   * Changes the clock's rate. When the fault ends, the rate is restored and the accumulated offset
   * stays.
   *
   * @param ppm the drift in parts per million; negative for slow
   */
  record Drift(Target target, long ppm) implements ClockFault {
    @Override
    public String toString() {
      return "clock of %s drifts by %dppm".formatted(target, ppm);
    }
  }

  /**
   * Steps the wall clock forward or back. Timers use the monotonic clock and are not affected. When
   * the fault ends, the step is undone.
   *
   * @param byNanos by how much, in virtual nanoseconds; negative for back
   */
  record Jump(Target target, long byNanos) implements ClockFault {
    @Override
    public String toString() {
      return "clock of %s jumps by %s%s"
          .formatted(target, byNanos < 0 ? "-" : "", Durations.withDays(Math.abs(byNanos)));
    }
  }
}
