package dev.swarmsim.simulator.report.compare;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.runner.meter.Period;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * What Swarm and Kubernetes did with the same input. Times are virtual nanoseconds.
 *
 * @param beganNanos start of the run
 * @param endNanos end of the run; later rows and spans assume that nothing else happens
 * @param spans the phases of Kubernetes, ordered by their start
 * @param spansFromNanos time from which no span is missing; later than the start in a long run
 * @param omittedRows number of older rows that were dropped
 * @param untranslated what Kubernetes could not repeat
 * @param missed the faults that have not hit both sides alike; see {@link #hasFigures}
 */
public record KubernetesComparison(
    long beganNanos,
    long endNanos,
    List<Period<PartPhase>> spans,
    long spansFromNanos,
    List<ComparisonRow> rows,
    long omittedRows,
    Outages swarm,
    Outages kubernetes,
    List<String> untranslated,
    List<String> missed) {
  /** How the twin differs from a cluster with default settings. */
  public static final String CONTROL_PLANE_NOTE =
      "Unlike a default Kubernetes, this one runs application pods on control-plane nodes, as"
          + " Swarm's managers run tasks.";

  /** The statement that accompanies every comparison. */
  public static final String BASIS =
      "Both are simulated, on the same machines and under the same faults. Kubernetes 1.34 has its"
          + " default timeouts, and gets the changes of services and nodes that Swarm accepted. "
          + CONTROL_PLANE_NOTE
          + " Each published port gets one request a second.";

  public KubernetesComparison {
    spans = List.copyOf(spans);
    rows = List.copyOf(rows);
    untranslated = List.copyOf(untranslated);
    missed = List.copyOf(missed);
  }

  /** Returns whether both sides had the same faults. Otherwise their outages must not be shown. */
  public boolean hasFigures() {
    return missed.isEmpty();
  }

  /** Returns the figures for people; empty without {@link #hasFigures}. */
  public Optional<ComparisonSummary> summary() {
    return hasFigures() ? Optional.of(new ComparisonSummary(swarm, kubernetes)) : Optional.empty();
  }

  /** Returns the phases and the figures as a JSON object, with times since the start of the run. */
  public Map<String, Object> phasesJson() {
    JsonObject json =
        new JsonObject()
            .put("basis", BASIS)
            .put("fromNanos", Math.max(0, spansFromNanos - beganNanos))
            .put("endNanos", endNanos - beganNanos);
    if (hasFigures()) {
      json.put(
          "figures",
          new JsonObject().put("swarm", swarm.json()).put("kubernetes", kubernetes.json()).build());
    }
    summary().ifPresent(summary -> json.put("why", summary.sentence()));
    return json.put("missed", missed)
        .put("untranslated", untranslated)
        .put("phases", spans.stream().map(this::json).toList())
        .build();
  }

  /** Returns the rows as JSON objects, with times since the start of the run. */
  public List<Map<String, Object>> rowsJson() {
    return rows.stream().map(this::json).toList();
  }

  private Map<String, Object> json(Period<PartPhase> span) {
    PartPhase part = span.value();
    var json =
        new JsonObject()
            .put("subject", part.subject())
            .put("phase", part.phase().word())
            .put("severity", part.phase().severity().name().toLowerCase(Locale.ROOT))
            .put("rank", part.phase().rank())
            .put("text", part.text())
            .put("fromNanos", span.fromNanos() - beganNanos);
    if (!span.lasts()) {
      json.put("toNanos", span.toNanos() - beganNanos);
    }
    part.next()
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
