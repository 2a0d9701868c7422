package dev.swarmsim.simulator.advice.maintenance;

import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** The runs of one procedure. Its rating is that of the worst. */
public record Attempts(Runs<Attempt> runs) {
  Attempt worst() {
    return runs.worst(Attempt.BY_HARM);
  }

  Tone tone() {
    return worst().assessment().tone();
  }

  /** Returns "safe", or if the runs differ, "unsafe in 1 of 10 runs, safe in 9". */
  String rating() {
    List<Runs<Assessment>> ratings = ratings();
    return ratings.stream()
        .map(same ->
            same.results().getFirst().rating()
                + (same.isAll()
                    ? ""
                    : same.equals(ratings.getFirst())
                        ? " " + same.share()
                        : " in " + same.results().size()))
        .collect(Collectors.joining(", "));
  }

  private List<Runs<Assessment>> ratings() {
    return runs.grouped(attempt -> List.of(attempt.assessment()), Assessment::rating).stream()
        .sorted(
            Comparator.comparing((Runs<Assessment> same) -> same.results().getFirst().tone())
                .reversed())
        .toList();
  }

  /** Returns what any run depends on and the copy lacks. */
  List<String> doubts() {
    return runs.results().stream()
        .flatMap(attempt -> attempt.assessment().doubts().stream())
        .toList();
  }

  /** Returns the findings of all runs, the worst first. */
  List<Block.Paragraph> findings() {
    return runs.findings(Attempt::findings).stream()
        .sorted(Comparator.comparing(Block.Paragraph::tone).reversed())
        .toList();
  }

  /** Describes how many tasks stop, and the service that loses the largest share in any run. */
  String cost(String unit) {
    List<Long> stopped = runs.range(attempt -> attempt.assessment().stopped());
    return runs.results().stream()
        .flatMap(attempt -> attempt.assessment().impacts().stream())
        .filter(impact -> !impact.stopped().isEmpty())
        .min(Comparator.comparingDouble(impact -> (double) impact.fewest() / impact.before()))
        .map(lowest ->
            "stops %s%s; lowest: %s %s/%s"
                .formatted(
                    stopped.getFirst().equals(stopped.getLast()) ? "" : stopped.getFirst() + " to ",
                    Prose.count(stopped.getLast(), unit),
                    lowest.name(),
                    lowest.fewest(),
                    lowest.before()))
        .orElse("stops no " + unit);
  }

  /**
   * Returns the JSON fields, after one that names the subject.
   *
   * @param shown the run whose steps are printed
   */
  public JsonObject json(String key, String subject, Attempt shown) {
    var ratings = new JsonObject();
    ratings()
        .forEach(same -> ratings.put(same.results().getFirst().rating(), same.results().size()));
    return new JsonObject()
        .put(key, subject)
        .put("rating", worst().assessment().rating())
        .put("ratings", ratings.build())
        .put("findings", findings().stream().map(Block.Paragraph::text).toList())
        .put("harms", Harm.json(runs.map(Attempt::harms)))
        .put(
            "steps",
            shown.assessment().commands().stream()
                .map(command ->
                    new JsonObject()
                        .put("command", command.line())
                        .put("comment", command.comment())
                        .build())
                .toList())
        .put("seconds", Prose.seconds(shown.assessment().durationNanos()))
        .put(
            "secondsRange",
            runs.range(attempt -> Prose.seconds(attempt.assessment().durationNanos())))
        .put("services", ServiceImpact.json(runs.map(attempt -> attempt.assessment().impacts())));
  }
}
