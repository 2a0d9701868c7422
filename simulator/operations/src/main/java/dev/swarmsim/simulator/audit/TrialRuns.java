package dev.swarmsim.simulator.audit;

import dev.swarmsim.simulator.rehearsal.Impact;
import dev.swarmsim.simulator.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.rehearsal.Rehearsal;
import dev.swarmsim.simulator.rehearsal.RehearsalException;
import dev.swarmsim.simulator.rehearsal.SwarmState;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Runs the trials of a batch of weaknesses, and tries their remedies. Each run has a new world. */
final class TrialRuns {
  private final Rehearsal swarm;
  private final List<String> labels;
  private final Set<String> knownIds;
  private final Map<String, List<Remedy>> remediesById;

  /**
   * @param knownIds the ids of all suspects, to tell which ones a remedy adds
   */
  TrialRuns(
      Rehearsal swarm,
      List<String> labels,
      Set<String> knownIds,
      Map<String, List<Remedy>> remediesById) {
    this.swarm = swarm;
    this.labels = labels;
    this.knownIds = knownIds;
    this.remediesById = remediesById;
  }

  /** Returns the weaknesses that their run confirms, with the first remedy that works for each. */
  List<ExaminedWeakness> examine(List<Weakness> batch) {
    List<ExaminedWeakness> confirmed;
    try {
      confirmed = confirm(batch);
    } catch (RehearsalException impossible) {
      return batch.stream().map(weakness -> untried(weakness, impossible.getMessage())).toList();
    }
    var fixes = new HashMap<String, ExaminedWeakness.Fix>();
    List<Weakness> open = confirmed.stream().map(ExaminedWeakness::weakness).toList();
    for (int round = 0; !open.isEmpty(); round++) {
      var remedies = new LinkedHashMap<Weakness, Remedy>();
      for (Weakness weakness : open) {
        remediesById.get(weakness.id()).stream()
            .skip(round)
            .findFirst()
            .ifPresent(remedy -> remedies.put(weakness, remedy));
      }
      fixes.putAll(attempt(remedies));
      open =
          remedies.keySet().stream().filter(weakness -> !fixes.containsKey(weakness.id())).toList();
    }
    return confirmed.stream()
        .map(one -> Optional.ofNullable(fixes.get(one.weakness().id())).map(one::with).orElse(one))
        .toList();
  }

  /** Returns a weakness as the rule has found it, with the reason why it has no run. */
  ExaminedWeakness untried(Weakness weakness, String why) {
    return new ExaminedWeakness(
        weakness,
        "Computed, but not run: " + why + ".",
        Optional.empty(),
        remediesById.get(weakness.id()).stream()
            .findFirst()
            .map(remedy -> new ExaminedWeakness.Fix(remedy, false, List.of())));
  }

  private List<ExaminedWeakness> confirm(List<Weakness> batch) {
    if (batch.getFirst().proof() instanceof Weakness.Visible) {
      return batch.stream()
          .map(weakness -> new ExaminedWeakness(weakness, "", Optional.empty(), Optional.empty()))
          .toList();
    }
    Rehearsal run = swarm.fresh();
    WeaknessTrial.Aftermath aftermath = play(run, batch);
    Optional<ScenarioSpec> scenario = Optional.of(run.scenario());
    var confirmed = new ArrayList<ExaminedWeakness>();
    for (Weakness weakness : batch) {
      WeaknessTrial trial = (WeaknessTrial) weakness.proof();
      trial
          .harm()
          .apply(aftermath)
          .ifPresent(
              harm ->
                  confirmed.add(
                      new ExaminedWeakness(
                          weakness,
                          "In a run in which %s, %s.".formatted(trial.event(), harm),
                          scenario,
                          Optional.empty())));
    }
    return confirmed;
  }

  private static WeaknessTrial.Aftermath play(Rehearsal run, Collection<Weakness> batch) {
    List<WeaknessTrial> trials =
        batch.stream()
            .map(Weakness::proof)
            .filter(WeaknessTrial.class::isInstance)
            .map(WeaknessTrial.class::cast)
            .toList();
    SwarmState before = run.state();
    if (trials.isEmpty()) {
      return new WeaknessTrial.Aftermath(before, before, List.of());
    }
    ImpactWatch watch = run.watch();
    trials.forEach(trial -> trial.start().accept(run));
    run.pass(trials.getFirst().waitNanos());
    run.settle();
    return new WeaknessTrial.Aftermath(before, run.state(), watch.impacts());
  }

  /**
   * Applies remedies together. One works if the rule no longer finds the weakness, the remedy
   * breaks no service, and the trial then does no harm.
   */
  private Map<String, ExaminedWeakness.Fix> attempt(Map<Weakness, Remedy> remedies) {
    if (remedies.isEmpty()) {
      return Map.of();
    }
    Rehearsal run = swarm.fresh();
    ImpactWatch watch = run.watch();
    Set<Remedy> rejected = apply(run, remedies.values());
    watch.close();
    var changed = new AuditedSwarm(run, labels);
    List<Weakness> remaining = AuditRule.suspects(changed);
    Set<String> remainingIds = remaining.stream().map(Weakness::id).collect(Collectors.toSet());
    List<Weakness> added =
        remaining.stream().filter(other -> !knownIds.contains(other.id())).toList();
    var fixes = new LinkedHashMap<Weakness, ExaminedWeakness.Fix>();
    remedies.forEach(
        (weakness, remedy) -> {
          Predicate<String> concerns =
              name -> remedies.size() == 1 || name.equals(weakness.subject());
          List<Weakness> own =
              added.stream().filter(other -> concerns.test(other.subject())).toList();
          if (changed.state().hasQuorum()
              && !rejected.contains(remedy)
              && !remainingIds.contains(weakness.id())
              && own.stream().noneMatch(TrialRuns::isBroken)) {
            List<Impact> impacts =
                watch.impacts().stream().filter(impact -> concerns.test(impact.name())).toList();
            fixes.put(
                weakness, new ExaminedWeakness.Fix(remedy, true, effects(changed, impacts, own)));
          }
        });
    try {
      WeaknessTrial.Aftermath aftermath = play(run, fixes.keySet());
      fixes
          .keySet()
          .removeIf(
              weakness ->
                  weakness.proof() instanceof WeaknessTrial trial
                      && trial.harm().apply(aftermath).isPresent());
    } catch (RehearsalException impossible) {
      return Map.of();
    }
    return fixes.keySet().stream().collect(Collectors.toMap(Weakness::id, fixes::get));
  }

  private static boolean isBroken(Weakness weakness) {
    return weakness.rule() == AuditRule.NOT_RUNNING
        || weakness.rule() == AuditRule.UPDATE_UNFINISHED;
  }

  /** Runs the first command of each remedy, then the second, and so on; returns those that fail. */
  private static Set<Remedy> apply(Rehearsal run, Collection<Remedy> remedies) {
    var rejected = new HashSet<Remedy>();
    var typed = new HashSet<List<String>>();
    int longest =
        remedies.stream().mapToInt(remedy -> remedy.commands().size()).max().orElseThrow();
    for (int i = 0; i < longest; i++) {
      for (Remedy remedy : remedies) {
        try {
          if (i < remedy.commands().size()
              && !rejected.contains(remedy)
              && typed.add(remedy.commands().get(i))) {
            WeaknessTrial.type(run, remedy.commands().get(i));
          }
        } catch (RehearsalException error) {
          rejected.add(remedy);
        }
      }
      run.settle();
    }
    return rejected;
  }

  private static List<String> effects(
      AuditedSwarm changed, List<Impact> impacts, List<Weakness> added) {
    var effects = new ArrayList<String>();
    List<Impact> restarted =
        impacts.stream().filter(impact -> !impact.stopped().isEmpty()).toList();
    if (!restarted.isEmpty()) {
      effects.add(
          "It restarts "
              + Prose.list(
                  restarted.stream()
                      .map(
                          impact ->
                              impact.name()
                                  + (impact.hasGap() ? " (" + impact.lowPoint() + ")" : ""))
                      .toList())
              + ".");
    }
    restarted.stream()
        .filter(impact -> PlacementRules.mayLeaveData(changed, impact.service()))
        .forEach(
            impact ->
                effects.add(
                    "Fix " + AuditRule.DATA_LEFT_BEHIND.id() + ":" + impact.name() + " first."));
    if (!added.isEmpty()) {
      effects.add(
          "The next check may then report "
              + Prose.list(added.stream().map(Weakness::id).toList())
              + ".");
    }
    return effects;
  }
}
