package dev.swarmsim.simulator.advice.rehearsal;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.runner.meter.Period;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/**
 * The effect of some steps on one service or workload of any orchestrator. A task or pod counts as
 * running while it can serve: it has passed its checks, and is not being stopped.
 */
public interface ServiceImpact {

  /** Orders the impacts on one service from the least harmful to the most. */
  Comparator<ServiceImpact> BY_HARM =
      Comparator.comparingInt((ServiceImpact impact) -> -impact.after())
          .thenComparingInt(impact -> -impact.fewest())
          .thenComparingLong(ServiceImpact::gapNanos)
          .thenComparingInt(impact -> impact.stopped().size());

  /** Returns the name that reports show. */
  String name();

  /** Returns what identifies the service in all runs. */
  default Object key() {
    return name();
  }

  /** Returns "task" or "pod". */
  String unit();

  /** Returns the number of running tasks over time, from the start of the watch. */
  List<Period<Integer>> levels();

  /** Returns the tasks that ran at the start and no longer do. */
  List<?> stopped();

  /** Returns the tasks that run at the end and did not at the start. */
  List<?> started();

  /** Returns how many tasks failed or were rejected. */
  int failed();

  /** Returns the total time between the last task stopping and another running. */
  long gapNanos();

  /** Returns the time until its last change. */
  long durationNanos();

  /** Returns the number of running tasks at the start. */
  default int before() {
    return levels().getFirst().value();
  }

  /** Returns the number of running tasks at the end. */
  default int after() {
    return levels().getLast().value();
  }

  /** Returns the lowest number of running tasks. */
  default int fewest() {
    return levels().stream().mapToInt(Period::value).min().orElseThrow();
  }

  /** Returns whether the service ran at the start and had no running task at some time. */
  default boolean hasGap() {
    return before() > 0 && fewest() == 0;
  }

  /** Returns the length of its gaps; 0 for one that has not ended, and empty if it had none. */
  default OptionalLong gap() {
    return hasGap() ? OptionalLong.of(gapNanos()) : OptionalLong.empty();
  }

  /** Describes the lowest point, such as "never fewer than 4 of 6 running". */
  default String lowPoint() {
    if (!hasGap()) {
      return "never fewer than " + fewest() + " of " + before() + " running";
    }
    return after() == 0
        ? "no " + unit() + " runs afterwards"
        : "no " + unit() + " runs for about " + Prose.duration(gapNanos());
  }

  /** Returns the JSON fields that give the lowest and highest values of some runs. */
  static JsonObject ranges(Runs<? extends ServiceImpact> runs) {
    return new JsonObject()
        .put("fewestRunning", runs.range(ServiceImpact::fewest))
        .put("runningAfter", runs.range(ServiceImpact::after))
        .put("stopped", runs.range(impact -> impact.stopped().size()))
        .put("started", runs.range(impact -> impact.started().size()))
        .put("gapSeconds", runs.range(impact -> Prose.seconds(impact.gapNanos())))
        .put("seconds", runs.range(impact -> Prose.seconds(impact.durationNanos())));
  }

  /** Returns the JSON of each service that any run affects: its worst run, and the ranges. */
  static <I extends ServiceImpact> List<Map<String, Object>> json(Runs<List<I>> runs) {
    return runs.grouped(impacts -> impacts, ServiceImpact::key).stream()
        .map(same -> {
          var json = new JsonObject();
          same.worst(BY_HARM).json().forEach(json::put);
          return json.put("inRuns", same.results().size())
              .put("range", ranges(same).build())
              .build();
        })
        .toList();
  }

  /** Returns the fields of the JSON output. */
  default Map<String, Object> json() {
    return new JsonObject()
        .put("service", name())
        .put("runningBefore", before())
        .put("fewestRunning", fewest())
        .put("runningAfter", after())
        .put("stopped", stopped().size())
        .put("started", started().size())
        .put("failed", failed())
        .put("gapSeconds", Prose.seconds(gapNanos()))
        .put("seconds", Prose.seconds(durationNanos()))
        .build();
  }
}
