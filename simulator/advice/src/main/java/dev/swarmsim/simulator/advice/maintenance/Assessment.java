package dev.swarmsim.simulator.advice.maintenance;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import java.util.List;

/**
 * The commands and the cost of a procedure.
 *
 * @param commands what the operator runs
 * @param findings what goes wrong or deserves caution, the worst first
 * @param impacts the impact on each affected service
 * @param durationNanos the time until the cluster had settled
 * @param doubts what the result depends on and the copy lacks
 */
public record Assessment(
    List<Block.Command> commands,
    List<Block.Paragraph> findings,
    List<ServiceImpact> impacts,
    long durationNanos,
    List<String> doubts) {
  /** Returns the severity of the worst finding. */
  public Tone tone() {
    return findings.stream()
        .map(Block.Paragraph::tone)
        .reduce(doubts.isEmpty() ? Tone.GOOD : Tone.WARNING, Tone::or);
  }

  /** Returns "safe", "caution", "undecided" or "unsafe". */
  public String rating() {
    return switch (tone()) {
      case PLAIN, GOOD -> "safe";
      case WARNING -> doubts.isEmpty() ? "caution" : "undecided";
      case BAD -> "unsafe";
    };
  }

  /** Returns how many running tasks stop. */
  int stopped() {
    return impacts.stream().mapToInt(impact -> impact.stopped().size()).sum();
  }
}
