package dev.swarmsim.simulator.advice.swarm.maintenance;

import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.scheduler.model.UpdateStatus;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.maintenance.Assessment;
import dev.swarmsim.simulator.advice.maintenance.Attempt;
import dev.swarmsim.simulator.advice.maintenance.Attempts;
import dev.swarmsim.simulator.advice.rehearsal.Pictures;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmData;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the forced updates that spread tasks again, the most useful first. Each is run; if one does
 * harm or does not help, the search restarts without its service, so the result is one real run.
 */
public final class Rebalancing {
  private final boolean allowGaps;
  private final SortedMap<String, String> leftAlone = new TreeMap<>(NaturalOrder.INSTANCE);
  private final Map<String, Update> updates = new LinkedHashMap<>();

  /** A forced update, with the tasks that each node gains by it. */
  private record Update(Attempt attempt, Impact impact, SortedMap<String, Integer> gained) {
    Assessment assessment() {
      return attempt.assessment();
    }

    int moved() {
      return gained.values().stream().mapToInt(Integer::intValue).sum();
    }
  }

  private Rebalancing(boolean allowGaps) {
    this.allowGaps = allowGaps;
  }

  /**
   * Returns the advice: good if there is nothing to do, a warning if it has commands, and bad
   * without a quorum.
   *
   * @param allowGaps whether to include updates during which a service has no running task
   */
  public static Advice of(Rehearsal swarm, boolean allowGaps) {
    var search = new Rebalancing(allowGaps);
    SwarmState before = swarm.state();
    for (Rehearsal rehearsal = swarm; ; rehearsal = swarm.fresh()) {
      ImpactWatch watch = rehearsal.watch();
      if (!before.hasQuorum() || search.pass(rehearsal)) {
        return search.advice(before, rehearsal, watch);
      }
    }
  }

  /** Runs all promising updates, and returns whether each of them has helped. */
  private boolean pass(Rehearsal rehearsal) {
    updates.clear();
    boolean helped = true;
    SwarmState state = rehearsal.state();
    for (Service service : candidates(state)) {
      String name = ObjectKind.SERVICE.name(service);
      if (!SpreadModel.predict(state, service).isPositive()) {
        continue;
      }
      Optional<String> objection = objection(state, service);
      if (objection.isEmpty()) {
        objection = update(new Procedure(rehearsal), service);
        helped &= objection.isEmpty();
        state = rehearsal.state();
      }
      objection.ifPresent(reason -> leftAlone.put(name, reason));
    }
    return helped;
  }

  private List<Service> candidates(SwarmState state) {
    return state.services().stream()
        .filter(service ->
            service.getSpec().hasReplicated()
                && state.isSteady(service)
                && !leftAlone.containsKey(ObjectKind.SERVICE.name(service)))
        .map(service -> Map.entry(service, SpreadModel.predict(state, service)))
        .sorted(Map.Entry.comparingByValue(SpreadModel.Gain.ORDER.reversed()))
        .map(Map.Entry::getKey)
        .toList();
  }

  private Optional<String> objection(SwarmState state, Service service) {
    UpdateConfig config = Defaults.update(service.getSpec());
    if (!new SwarmData(state).localVolumes(service).isEmpty()) {
      return Optional.of("its local volume would not move with it");
    }
    if (List.of(
            UpdateStatus.State.UPDATING,
            UpdateStatus.State.PAUSED,
            UpdateStatus.State.ROLLBACK_STARTED,
            UpdateStatus.State.ROLLBACK_PAUSED)
        .contains(service.getUpdateStatus().getState())) {
      return Optional.of("it would resume an unfinished update");
    }
    boolean stopsAll =
        config.getOrder() == UpdateConfig.Order.STOP_FIRST
            && (config.getParallelism() == 0
                || config.getParallelism() >= state.running(service).size());
    return stopsAll && !allowGaps
        ? Optional.of("its update stops all its tasks first (--allow-gaps)")
        : Optional.empty();
  }

  /** Runs a forced update, and returns the reason if it is not worth doing. */
  private Optional<String> update(Procedure procedure, Service service) {
    SwarmState before = procedure.state();
    String name = ObjectKind.SERVICE.name(service);
    procedure.docker("", "service", "update", "--force", name);
    Attempt attempt = procedure.finish();
    Optional<Harm> toData = attempt.harms().stream().filter(Harm::concernsFiles).findFirst();
    if (toData.isPresent()) {
      return toData.map(Harm::text);
    }
    Optional<Impact> completed =
        procedure.impacts().stream()
            .filter(impact ->
                impact.name().equals(name)
                    && impact.after() >= impact.before()
                    && impact.service().getUpdateStatus().getState()
                        == UpdateStatus.State.COMPLETED)
            .findFirst();
    if (completed.isEmpty()) {
      return Optional.of(
          "its update would not complete: " + Shortfalls.reason(procedure.state(), service).text());
    }
    if (!SpreadModel.measure(before, procedure.state(), service).isPositive()) {
      return Optional.of("its update would spread the tasks no better");
    }
    var gained = new TreeMap<String, Integer>(NaturalOrder.INSTANCE);
    completed
        .get()
        .started()
        .forEach(task -> gained.merge(before.name(task.getNodeId()), 1, Integer::sum));
    completed
        .get()
        .stopped()
        .forEach(task -> gained.merge(before.name(task.getNodeId()), -1, Integer::sum));
    gained.values().removeIf(count -> count <= 0);
    updates.put(name, new Update(attempt, completed.get(), gained));
    return Optional.empty();
  }

  private Advice advice(SwarmState before, Rehearsal rehearsal, ImpactWatch watch) {
    SwarmState after = rehearsal.state();
    var blocks = new ArrayList<Block>();
    if (!updates.isEmpty()) {
      blocks.add(
          new Block.Table(
              List.of("service", "moves", "restarts", "takes", "meanwhile"),
              updates.values().stream().map(Rebalancing::row).toList()));
      blocks.add(
          new Block.Commands(
              updates.values().stream()
                  .flatMap(update -> update.assessment().commands().stream())
                  .toList()));
    }
    leftAlone.forEach((name, reason) ->
        blocks.add(new Block.Paragraph(Tone.PLAIN, name + " is left alone: " + reason)));
    blocks.add(Pictures.chart(watch.impacts()));
    blocks.add(SwarmState.picture(before, after));
    Map<String, Object> data =
        new JsonObject()
            .put(
                "updates",
                updates.values().stream()
                    .map(update ->
                        new Attempts(Runs.of(List.of(update.attempt())))
                            .json("service", update.impact().name(), update.attempt())
                            .put("gained", update.gained())
                            .build())
                    .toList())
            .put("leftAlone", leftAlone)
            .put("tasksBefore", tasksPerNode(before))
            .put("tasksAfter", tasksPerNode(after))
            .build();
    Tone tone = !before.hasQuorum() ? Tone.BAD : updates.isEmpty() ? Tone.GOOD : Tone.WARNING;
    return new Advice(
        "Which updates spread the tasks again?",
        tone,
        verdict(before, after),
        blocks,
        data,
        Optional.of(rehearsal.scenario()));
  }

  private String verdict(SwarmState before, SwarmState after) {
    if (!before.hasQuorum()) {
      return "Without a quorum no service can be updated. Recover it first.";
    }
    if (updates.isEmpty()) {
      return "Nothing to do. Tasks per node: " + range(before) + ".";
    }
    return "%s would move %s. Tasks per node: %s now, %s afterwards."
        .formatted(
            Prose.count(updates.size(), "update"),
            Prose.count(updates.values().stream().mapToInt(Update::moved).sum(), "task"),
            range(before),
            range(after));
  }

  private static Block.Row row(Update update) {
    Impact impact = update.impact();
    return new Block.Row(
        update.assessment().tone(),
        List.of(
            impact.name(),
            update.moved() + " to " + Prose.list(update.gained().keySet()),
            Prose.count(impact.stopped().size(), "task"),
            Prose.duration(impact.durationNanos()),
            impact.lowPoint()));
  }

  private static Map<String, Integer> tasksPerNode(SwarmState state) {
    var tasks = new LinkedHashMap<String, Integer>();
    state.nodes().stream()
        .filter(node ->
            state.isUp(node) && node.getSpec().getAvailability() != NodeSpec.Availability.DRAIN)
        .forEach(node -> tasks.put(state.name(node), state.usage(node).activeTasks()));
    return tasks;
  }

  private static String range(SwarmState state) {
    var counts = new TreeSet<>(tasksPerNode(state).values());
    if (counts.isEmpty()) {
      return "0";
    }
    return counts.size() == 1 ? counts.first().toString() : counts.first() + " to " + counts.last();
  }
}
