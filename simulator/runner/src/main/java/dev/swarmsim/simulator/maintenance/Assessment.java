package dev.swarmsim.simulator.maintenance;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Prose;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.json.JsonObject;
import dev.swarmsim.simulator.rehearsal.Impact;
import java.util.Comparator;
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

  /** Describes how many tasks stop, and the service that loses the largest share. */
  String cost() {
    int stopped = impacts.stream().mapToInt(impact -> impact.stopped().size()).sum();
    return impacts.stream()
        .filter(impact -> !impact.stopped().isEmpty())
        .min(Comparator.comparingDouble(impact -> (double) impact.fewest() / impact.before()))
        .map(
            lowest ->
                "stops %s; lowest: %s %s/%s"
                    .formatted(
                        Prose.count(stopped, "task"),
                        lowest.name(),
                        lowest.fewest(),
                        lowest.before()))
        .orElse("stops no task");
  }

  /** Returns the JSON fields, after one that names the subject. */
  JsonObject json(String key, String subject) {
    return new JsonObject()
        .put(key, subject)
        .put("rating", rating())
        .put("findings", findings.stream().map(Block.Paragraph::text).toList())
        .put(
            "steps",
            commands.stream()
                .map(
                    command ->
                        new JsonObject()
                            .put("command", command.line())
                            .put("comment", command.comment())
                            .build())
                .toList())
        .put("seconds", Prose.seconds(durationNanos))
        .put("services", impacts.stream().map(Impact::json).toList());
  }
}
