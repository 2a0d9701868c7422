package dev.swarmsim.simulator.maintenance;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.rehearsal.Impact;
import java.util.List;

/**
 * The commands and the cost of a procedure.
 *
 * @param commands what the operator runs
 * @param findings what goes wrong or deserves caution, the worst first
 * @param impacts the impact on each affected service
 * @param durationNanos the time until the swarm had settled
 */
public record Assessment(
    List<Block.Command> commands,
    List<Block.Paragraph> findings,
    List<Impact> impacts,
    long durationNanos) {
  /** Returns the severity of the worst finding. */
  public Tone tone() {
    return findings.stream().map(Block.Paragraph::tone).reduce(Tone.GOOD, Tone::or);
  }

  /** Returns "safe", "caution" or "unsafe". */
  public String rating() {
    return switch (tone()) {
      case PLAIN, GOOD -> "safe";
      case WARNING -> "caution";
      case BAD -> "unsafe";
    };
  }

  /** Returns how many running tasks stop. */
  int stopped() {
    return impacts.stream().mapToInt(impact -> impact.stopped().size()).sum();
  }
}
