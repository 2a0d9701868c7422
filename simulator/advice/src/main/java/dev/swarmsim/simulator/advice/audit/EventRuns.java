package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Plays each event once, on a copy of its own, for the survey and for all rules that name it. Not
 * thread-safe.
 */
final class EventRuns {
  private final AuditedCopy copy;
  private final Executor executor;
  private final Map<Object, List<Weakness>> suspects = new HashMap<>();
  private final Map<Object, CompletableFuture<Result>> started = new HashMap<>();

  /** What remains of a run. It holds no world, since a check may have hundreds of runs. */
  sealed interface Result {}

  /**
   * A run that has ended.
   *
   * @param harms empty if the cluster has not settled
   * @param evidence the harm of each suspect that it confirms, by id
   */
  record Played(Optional<List<Harm>> harms, Map<String, String> evidence, ScenarioSpec run)
      implements Result {}

  /** An event that the copy cannot play. */
  record Impossible(String why) implements Result {}

  /** Each batch of suspects is explained in the run of its event. */
  EventRuns(AuditedCopy copy, List<List<Weakness>> batches, Executor executor) {
    this.copy = copy;
    this.executor = executor;
    for (List<Weakness> batch : batches) {
      eventOf(batch)
          .map(EventRuns::key)
          .ifPresent(key -> suspects.computeIfAbsent(key, _ -> new ArrayList<>()).addAll(batch));
    }
  }

  /** Returns the event that shows all weaknesses of a batch; empty if they need none. */
  static Optional<Event> eventOf(Collection<Weakness> batch) {
    return batch.stream()
        .flatMap(one -> one.trial().stream())
        .map(Weakness.Trial::event)
        .reduce(Event::and);
  }

  private static Object key(Event event) {
    return List.of(event.batch(), event.workloads(), event.setup());
  }

  /** Starts the run of an event, unless it has one. */
  CompletableFuture<Result> start(Event event) {
    return started.computeIfAbsent(
        key(event), _ -> CompletableFuture.supplyAsync(() -> play(event), executor));
  }

  private Result play(Event event) {
    try {
      AuditedCopy run = copy.fresh();
      event.setup().forEach(run::type);
      Aftermath aftermath = run.play(event, () -> {});
      ScenarioSpec scenario = run.scenario();
      Map<String, String> evidence =
          explain(run, aftermath, suspects.getOrDefault(key(event), List.of()));
      return new Played(aftermath.allHarms().get(), evidence, scenario);
    } catch (RehearsalException impossible) {
      return new Impossible(impossible.getMessage());
    }
  }

  /** Returns the harm of each suspect that has one, by id. */
  static Map<String, String> explain(
      AuditedCopy run, Aftermath aftermath, Collection<Weakness> suspects) {
    if (suspects.isEmpty()) {
      return Map.of();
    }
    Aftermath counted = aftermath.under(run.assumptions());
    var evidence = new HashMap<String, String>();
    for (Weakness suspect : suspects) {
      Weakness.Trial trial = suspect.trial().orElseThrow();
      Optional<String> harm = trial.explanation().apply(counted);
      String start = "In a run in which " + trial.clause() + ", ";
      harm.ifPresent(clause -> evidence.put(suspect.id(), start + clause + "."));
    }
    return Collections.unmodifiableMap(evidence);
  }
}
