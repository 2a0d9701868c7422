package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.rehearsal.RehearsalException;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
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

/** Tries the remedies of a batch of weaknesses. Each run has a new world. */
final class FixRuns {
  private final AuditedCopy copy;
  private final Set<String> knownIds;
  private final Map<String, List<Remedy>> remediesById;

  /**
   * @param knownIds the ids of all suspects, to tell which ones a remedy adds
   */
  FixRuns(AuditedCopy copy, Set<String> knownIds, Map<String, List<Remedy>> remediesById) {
    this.copy = copy;
    this.knownIds = knownIds;
    this.remediesById = remediesById;
  }

  /** Returns the weaknesses that their run confirms, with the first remedy that works for each. */
  List<ExaminedWeakness> examine(List<Weakness> batch, EventRuns.Result result) {
    return switch (result) {
      case EventRuns.Impossible(var why) -> batch.stream().map(one -> untried(one, why)).toList();
      case EventRuns.Played(var harms, var evidence, var run) -> {
        List<Weakness> confirmed =
            batch.stream().filter(one -> evidence.containsKey(one.id())).toList();
        yield withFixes(confirmed, evidence, Optional.of(run));
      }
    };
  }

  /** Returns weaknesses that need no further proof, with the first remedy that works for each. */
  List<ExaminedWeakness> withFixes(
      List<Weakness> confirmed, Map<String, String> evidence, Optional<ScenarioSpec> run) {
    var fixes = new HashMap<String, ExaminedWeakness.Fix>();
    List<Weakness> open = confirmed;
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
    var examined = new ArrayList<ExaminedWeakness>();
    for (Weakness one : confirmed) {
      Optional<ExaminedWeakness.Fix> fix = Optional.ofNullable(fixes.get(one.id()));
      examined.add(new ExaminedWeakness(one, evidence.getOrDefault(one.id(), ""), run, fix));
    }
    return examined;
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

  /**
   * Applies remedies together. One works if the rule no longer finds the weakness, the judge finds
   * no harm in the remedy, and the trial then does no harm. A recovery need only end the harm.
   */
  private Map<String, ExaminedWeakness.Fix> attempt(Map<Weakness, Remedy> remedies) {
    if (remedies.isEmpty()) {
      return Map.of();
    }
    AuditedCopy run = copy.fresh();
    EventRuns.eventOf(remedies.keySet()).ifPresent(event -> event.setup().forEach(run::type));
    var rejected = new HashSet<Remedy>();
    List<SideEffect> sideEffects =
        run.effectsOf(() -> apply(run, remedies.values(), false, rejected));
    Set<String> damaged = damaged(remedies, sideEffects);
    if (!damaged.isEmpty()) {
      return withoutHarmful(remedies, damaged);
    }
    List<Weakness> remaining = run.suspects();
    Set<String> remainingIds = remaining.stream().map(Weakness::id).collect(Collectors.toSet());
    List<Weakness> added =
        remaining.stream().filter(other -> !knownIds.contains(other.id())).toList();
    var fixes = new LinkedHashMap<Weakness, ExaminedWeakness.Fix>();
    remedies.forEach((weakness, remedy) -> {
      Predicate<String> concerns =
          name ->
              remedies.size() == 1
                  || name.equals(weakness.subject())
                  || remedy.changed().contains(name);
      List<Weakness> own = added.stream().filter(other -> concerns.test(other.subject())).toList();
      if (run.hasQuorum()
          && !rejected.contains(remedy)
          && (remedy.isRecovery() || !remainingIds.contains(weakness.id()))
          && own.stream().noneMatch(other -> other.rule().scope() == RuleScope.SUBJECT)) {
        fixes.put(
            weakness, new ExaminedWeakness.Fix(remedy, true, effects(sideEffects, concerns, own)));
      }
    });
    Optional<Event> event = EventRuns.eventOf(fixes.keySet());
    if (event.isPresent()) {
      try {
        Aftermath after =
            run.play(event.get(), () -> apply(run, remedies.values(), true, rejected));
        Set<String> harmed = EventRuns.explain(run, after, fixes.keySet()).keySet();
        fixes
            .keySet()
            .removeIf(one -> rejected.contains(remedies.get(one)) || harmed.contains(one.id()));
      } catch (RehearsalException impossible) {
        return Map.of();
      }
    }
    return fixes.keySet().stream().collect(Collectors.toMap(Weakness::id, fixes::get));
  }

  /**
   * Returns the subjects that some remedies harm. New storage is no harm if the data is copied
   * there.
   */
  private static Set<String> damaged(Map<Weakness, Remedy> remedies, List<SideEffect> effects) {
    var left = new HashSet<>(effects);
    remedies.forEach((weakness, remedy) -> {
      if (remedy.type() == Remedy.Type.MIGRATION) {
        left.remove(new SideEffect.Damage(weakness.subject(), HarmCause.NEW_STORAGE));
      }
    });
    var subjects = new HashSet<String>();
    for (SideEffect effect : left) {
      if (effect instanceof SideEffect.Damage damage) {
        subjects.add(damage.subject());
      }
    }
    return subjects;
  }

  /**
   * Tries remedies again that do harm together: without those that harm their own subjects, or else
   * each half.
   */
  private Map<String, ExaminedWeakness.Fix> withoutHarmful(
      Map<Weakness, Remedy> remedies, Set<String> damaged) {
    var fixes = new HashMap<String, ExaminedWeakness.Fix>();
    var first = new LinkedHashMap<Weakness, Remedy>();
    var second = new LinkedHashMap<Weakness, Remedy>();
    remedies.forEach((weakness, remedy) ->
        (damaged.contains(weakness.subject()) ? first : second).put(weakness, remedy));
    if (!first.isEmpty()) {
      return attempt(second);
    } else if (remedies.size() > 1) {
      while (first.size() < second.size()) {
        Map.Entry<Weakness, Remedy> moved = second.pollFirstEntry();
        first.put(moved.getKey(), moved.getValue());
      }
      fixes.putAll(attempt(first));
      fixes.putAll(attempt(second));
    }
    return fixes;
  }

  /**
   * Runs the first command of each remedy, then the second, and so on.
   *
   * @param recoveries whether to apply the recoveries, or the other remedies
   * @param rejected receives those that fail
   */
  private static void apply(
      AuditedCopy run, Collection<Remedy> all, boolean recoveries, Set<Remedy> rejected) {
    List<Remedy> remedies = all.stream().filter(one -> one.isRecovery() == recoveries).toList();
    var typed = new HashSet<List<String>>();
    int longest = remedies.stream().mapToInt(remedy -> remedy.commands().size()).max().orElse(0);
    for (int i = 0; i < longest; i++) {
      for (Remedy remedy : remedies) {
        try {
          if (i < remedy.commands().size()
              && !rejected.contains(remedy)
              && typed.add(remedy.commands().get(i))) {
            run.type(remedy.commands().get(i));
          }
        } catch (RehearsalException error) {
          rejected.add(remedy);
        }
      }
      run.settle();
    }
  }

  private static List<String> effects(
      List<SideEffect> all, Predicate<String> concerns, List<Weakness> added) {
    var restarted = new ArrayList<String>();
    var effects = new ArrayList<String>();
    for (SideEffect effect : all) {
      if (effect instanceof SideEffect.Restart(var subject, var gap) && concerns.test(subject)) {
        restarted.add(subject + (gap.isEmpty() ? "" : " (" + gap + ")"));
      } else if (effect instanceof SideEffect.Caution(var subject, var text)
          && subject.stream().allMatch(concerns)) {
        effects.add(text);
      }
    }
    if (!restarted.isEmpty()) {
      effects.addFirst("The fix restarts " + Prose.list(restarted) + ".");
    }
    if (!added.isEmpty()) {
      effects.add(
          "The next check may then report "
              + Prose.list(added.stream().map(Weakness::id).toList())
              + ".");
    }
    return effects;
  }
}
