package dev.swarmsim.simulator.kubernetes;

import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * What Swarm did in a run, and what Kubernetes would have done. Times are virtual nanoseconds.
 *
 * @param beganNanos start of the run
 * @param endNanos end of the run; later rows and spans assume that nothing else happens
 * @param spans the phases of Kubernetes, ordered by their start
 * @param spansFromNanos time from which no span is missing; later than the start in a long run
 * @param omittedRows number of older rows that were dropped
 */
public record KubernetesComparison(
    long beganNanos,
    long endNanos,
    List<PhaseSpan> spans,
    long spansFromNanos,
    List<ComparisonRow> rows,
    long omittedRows) {
  /** The statement that accompanies every comparison. */
  public static final String BASIS =
      "Kubernetes is not simulated: this is computed from the run's faults and changes, with"
          + " timings of Kubernetes 1.36 at default settings.";

  public KubernetesComparison {
    spans = List.copyOf(spans);
    rows = List.copyOf(rows);
  }

  /** Returns the phases as a JSON object, with times since the start of the run. */
  public Map<String, Object> phasesJson() {
    return new JsonObject()
        .put("basis", BASIS)
        .put("fromNanos", Math.max(0, spansFromNanos - beganNanos))
        .put("endNanos", endNanos - beganNanos)
        .put("phases", spans.stream().map(this::json).toList())
        .build();
  }

  /** Returns the rows as JSON objects, with times since the start of the run. */
  public List<Map<String, Object>> rowsJson() {
    return rows.stream().map(this::json).toList();
  }

  private Map<String, Object> json(PhaseSpan span) {
    var json =
        new JsonObject()
            .put("subject", span.subject())
            .put("phase", span.phase().word())
            .put("severity", span.phase().severity().name().toLowerCase(Locale.ROOT))
            .put("rank", span.phase().rank())
            .put("text", span.text())
            .put("fromNanos", span.fromNanos() - beganNanos);
    span.toNanos().ifPresent(to -> json.put("toNanos", to - beganNanos));
    span.next()
        .ifPresent(
            next -> json.put("next", next.text()).put("nextNanos", next.atNanos() - beganNanos));
    return json.build();
  }

  private Map<String, Object> json(ComparisonRow row) {
    return new JsonObject()
        .put("timeNanos", row.timeNanos() - beganNanos)
        .put("side", row.side().name().toLowerCase(Locale.ROOT))
        .put("text", row.text())
        .put("count", row.count())
        .put("afterEnd", row.timeNanos() > endNanos)
        .build();
  }
}
