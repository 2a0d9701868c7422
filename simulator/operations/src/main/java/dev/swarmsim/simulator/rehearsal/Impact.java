package dev.swarmsim.simulator.rehearsal;

import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.text.Prose;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The effect of some steps on one service.
 *
 * @param service its latest version
 * @param levels the number of running tasks over time, from the start of the watch
 * @param stopped the tasks that ran at the start and no longer do
 * @param started the tasks that run at the end and did not at the start
 * @param failed how many tasks failed or were rejected
 * @param gapNanos the total time between the last task stopping and another running
 * @param durationNanos the time until its last change
 */
public record Impact(
    Service service,
    List<Block.Point> levels,
    List<Task> stopped,
    List<Task> started,
    int failed,
    long gapNanos,
    long durationNanos) {
  /** Orders the impacts on one service from the least harmful to the most. */
  public static final Comparator<Impact> BY_HARM =
      Comparator.comparingInt((Impact impact) -> -impact.after())
          .thenComparingInt(impact -> -impact.fewest())
          .thenComparingLong(Impact::gapNanos)
          .thenComparingInt(impact -> impact.stopped().size());

  /** Returns the service's name. */
  public String name() {
    return ObjectKind.SERVICE.name(service);
  }

  /** Returns the number of running tasks at the start. */
  public int before() {
    return levels.getFirst().running();
  }

  /** Returns the number of running tasks at the end. */
  public int after() {
    return levels.getLast().running();
  }

  /** Returns the lowest number of running tasks. */
  public int fewest() {
    return levels.stream().mapToInt(Block.Point::running).min().orElseThrow();
  }

  /** Returns whether the service ran at the start and had no running task at some time. */
  public boolean hasGap() {
    return before() > 0 && fewest() == 0;
  }

  /** Describes the lowest point, such as "never fewer than 4 of 6 running". */
  public String lowPoint() {
    if (!hasGap()) {
      return "never fewer than " + fewest() + " of " + before() + " running";
    }
    return after() == 0
        ? "no task runs afterwards"
        : "no task runs for about " + Prose.duration(gapNanos);
  }

  /** Returns a warning if tasks have moved to nodes that lack the data of their local volumes. */
  public Optional<String> dataLeftBehind(SwarmState before) {
    List<String> volumes = SwarmState.localVolumes(service);
    var from = new TreeSet<String>();
    stopped.forEach(task -> from.add(before.name(task.getNodeId())));
    started.forEach(task -> from.remove(before.name(task.getNodeId())));
    return volumes.isEmpty()
            || from.isEmpty()
            || started.isEmpty()
            || !service.getSpec().hasReplicated()
        ? Optional.empty()
        : Optional.of(
            "%s moves, but its local volume %s stays on %s"
                .formatted(name(), Prose.list(volumes), Prose.list(from)));
  }

  /** Returns the JSON fields that give the lowest and highest values of some runs. */
  public static JsonObject ranges(Runs<Impact> runs) {
    return new JsonObject()
        .put("fewestRunning", runs.range(Impact::fewest))
        .put("runningAfter", runs.range(Impact::after))
        .put("stopped", runs.range(impact -> impact.stopped().size()))
        .put("started", runs.range(impact -> impact.started().size()))
        .put("gapSeconds", runs.range(impact -> Prose.seconds(impact.gapNanos())))
        .put("seconds", runs.range(impact -> Prose.seconds(impact.durationNanos())));
  }

  /** Returns the JSON of each service that any run affects: its worst run, and the ranges. */
  public static List<Map<String, Object>> json(Runs<List<Impact>> runs) {
    return runs.grouped(impacts -> impacts, Impact::name).stream()
        .map(
            same -> {
              var json = new JsonObject();
              same.worst(BY_HARM).json().forEach(json::put);
              return json.put("inRuns", same.results().size())
                  .put("range", ranges(same).build())
                  .build();
            })
        .toList();
  }

  /** Returns the fields of the JSON output. */
  public Map<String, Object> json() {
    return new JsonObject()
        .put("service", name())
        .put("runningBefore", before())
        .put("fewestRunning", fewest())
        .put("runningAfter", after())
        .put("stopped", stopped.size())
        .put("started", started.size())
        .put("failed", failed)
        .put("gapSeconds", Prose.seconds(gapNanos))
        .put("seconds", Prose.seconds(durationNanos))
        .build();
  }
}
