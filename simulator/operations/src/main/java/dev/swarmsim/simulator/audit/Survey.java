package dev.swarmsim.simulator.audit;

import dev.swarmsim.simulator.harm.Harm;
import dev.swarmsim.simulator.harm.Threshold;
import dev.swarmsim.simulator.rehearsal.RehearsalException;
import dev.swarmsim.simulator.rehearsal.Runs;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.text.NaturalOrder;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Plays the everyday events of a cluster, and finds the harms that no rule explains. */
final class Survey {
  /** The nodes and replicas that all runs simulate, within the limits on their number. */
  private static final int BUDGET = 5_000;

  private static final int MIN_RUNS = 3;
  private static final int MAX_RUNS = 16;

  private final EverydayEvents events;
  private final List<EverydayEvent> unplayed = new ArrayList<>();
  private final List<CompletableFuture<Outcome>> started = new ArrayList<>();
  private final Map<String, Harm> accepted = new TreeMap<>(NaturalOrder.INSTANCE);
  private final Map<String, Outcome> repeated = new HashMap<>();

  /** How many more runs may confirm a harm. */
  private int spareRuns;

  /** How an event was examined. */
  enum Method {
    PLAYED,
    COMPUTED,
    SKIPPED
  }

  /** The harms of an event. Without a quorum, all others follow from that. */
  record Outcome(EverydayEvent event, Method method, List<Harm> harms, Optional<ScenarioSpec> run) {
    List<Harm> causes() {
      return !harms.isEmpty() && harms.getFirst().is(Harm.Kind.QUORUM)
          ? harms.subList(0, 1)
          : harms;
    }
  }

  /**
   * Starts the runs, in which the kinds of events take turns.
   *
   * @param all whether to play every event, however long that takes
   */
  Survey(EverydayEvents events, boolean all, Executor executor) {
    this.events = events;
    this.spareRuns =
        all
            ? Integer.MAX_VALUE
            : Math.clamp(BUDGET / Math.max(1, events.size()), MIN_RUNS, MAX_RUNS);
    var counts = new EnumMap<EverydayEvent.Kind, Integer>(EverydayEvent.Kind.class);
    var turns = new TreeMap<Integer, List<EverydayEvent>>();
    // Of the events that can be computed, one of each kind is played, and the others only if runs
    // are left.
    events
        .all()
        .forEach(
            event -> {
              int turn = counts.merge(event.kind(), 1, Integer::sum);
              turns
                  .computeIfAbsent(
                      turn > 1 && event.model().isPresent() ? MAX_RUNS + turn : turn,
                      unused -> new ArrayList<>())
                  .add(event);
            });
    int runs = 0;
    for (EverydayEvent event : turns.values().stream().flatMap(List::stream).toList()) {
      if (event.kind() == EverydayEvent.Kind.NOTHING) {
        started.add(CompletableFuture.completedFuture(play(event, any -> true)));
      } else if (runs++ < spareRuns) {
        started.add(CompletableFuture.supplyAsync(() -> play(event, any -> true), executor));
      } else {
        unplayed.add(event);
      }
    }
  }

  /**
   * Computes the events that have no run. The caller's thread does that, since the models share
   * their objects with the rules.
   */
  void compute() {
    for (EverydayEvent event : unplayed) {
      started.add(
          CompletableFuture.completedFuture(
              new Outcome(
                  event,
                  event.model().isPresent() ? Method.COMPUTED : Method.SKIPPED,
                  event.model().map(Supplier::get).orElse(List.of()),
                  Optional.empty())));
    }
    unplayed.clear();
  }

  private static Outcome play(EverydayEvent event, Predicate<Harm.Subject> selected) {
    try {
      EverydayEvent.Played played = event.player().apply(selected);
      return new Outcome(event, Method.PLAYED, played.harms(), Optional.of(played.run()));
    } catch (RehearsalException impossible) {
      return new Outcome(event, Method.SKIPPED, List.of(), Optional.empty());
    }
  }

  /** Waits for the runs, and returns all events by kind. */
  List<Outcome> outcomes() {
    compute();
    return Runs.join(started).stream()
        .sorted(Comparator.comparing(one -> one.event().kind()))
        .toList();
  }

  /**
   * Returns a finding for each harm that none of these weaknesses explains, unless it is accepted.
   */
  List<ExaminedWeakness> unexplained(Collection<Weakness> known) {
    var bySubject = new HashMap<String, List<Weakness>>();
    Consumer<Weakness> learn =
        one ->
            bySubject
                .computeIfAbsent(
                    one.rule().scope().isWide() ? "" : one.subject(), unused -> new ArrayList<>())
                .add(one);
    known.stream().filter(one -> !(one.proof() instanceof Weakness.Unexamined)).forEach(learn);
    var findings = new LinkedHashMap<String, ExaminedWeakness>();
    for (Outcome outcome : outcomes()) {
      EverydayEvent event = outcome.event();
      for (Harm harm : outcome.causes()) {
        String subject = events.subject(harm);
        String id = HarmRule.of(harm).id() + ":" + subject;
        if (Stream.of("", subject, event.target())
            .flatMap(key -> bySubject.getOrDefault(key, List.of()).stream())
            .anyMatch(one -> one.rule().scope().covers(one, event, harm))) {
          continue;
        }
        if (!Threshold.CHECK.counts(harm) || events.accepts(event, harm)) {
          accepted.merge(
              Prose.word(harm.kind()) + ":" + subject,
              harm,
              BinaryOperator.maxBy(Comparator.comparingLong(Harm::weight)));
        } else if (!findings.containsKey(id)
            || (harm.isCertain() && !findings.get(id).weakness().isDecided())) {
          confirm(outcome, harm)
              .ifPresent(
                  finding -> {
                    findings.put(finding.weakness().id(), finding);
                    learn.accept(finding.weakness());
                  });
        }
      }
    }
    return List.copyOf(findings.values());
  }

  /**
   * Plays an event that was computed, or that several workloads have shared, while runs are left.
   */
  private Optional<ExaminedWeakness> confirm(Outcome outcome, Harm harm) {
    EverydayEvent event = outcome.event();
    // A workload that grows may also take the room of another one.
    boolean alone =
        event.kind().isShared()
            && (harm.is(Harm.Kind.PROGRESS)
                || (harm.is(Harm.Kind.REPLICAS) && event.kind() == EverydayEvent.Kind.UPDATE));
    String text = alone ? event.kind().of(harm.subject().name()) : event.event();
    if ((alone || outcome.method() == Method.COMPUTED)
        && !repeated.containsKey(text)
        && spareRuns > 0) {
      spareRuns--;
      repeated.put(text, play(event, harm.subject()::equals));
    }
    Outcome again = repeated.get(text);
    if (again == null || again.method() == Method.SKIPPED) {
      return Optional.of(finding(outcome, event.event(), harm));
    }
    Optional<ExaminedWeakness> confirmed =
        again.harms().stream()
            .filter(
                one ->
                    one.subject().equals(harm.subject())
                        && (alone ? Threshold.CHECK.counts(one) : one.is(harm.kind())))
            .findFirst()
            .map(one -> finding(again, text, one));
    // The model has found one order of events, and the run may have had another.
    return alone ? confirmed : confirmed.or(() -> Optional.of(finding(outcome, text, harm)));
  }

  private ExaminedWeakness finding(Outcome outcome, String eventText, Harm harm) {
    EverydayEvent event = outcome.event();
    HarmRule rule = HarmRule.of(harm);
    boolean now = event.kind() == EverydayEvent.Kind.NOTHING;
    String text =
        now || harm.is(Harm.Kind.REPLACEMENT)
            ? Prose.capitalized(harm.text())
            : "With " + eventText + ", " + harm.text();
    Weakness weakness =
        new Weakness(
            rule,
            rule.severity(event),
            events.subject(harm),
            text + ".",
            now || outcome.run().isEmpty() ? events.show(harm) : event,
            List::of,
            "Remove that cause, or waive this.",
            harm.reason().doubt().stream().toList());
    return now
        ? new ExaminedWeakness(weakness, "", Optional.empty(), Optional.empty())
        : new ExaminedWeakness(
            weakness.causedBy(harm.reason()),
            outcome.run().isPresent() ? "" : "Computed, and not seen in a run.",
            outcome.run(),
            Optional.empty());
  }

  /** Returns the harms that {@link #unexplained} has accepted, by kind and subject. */
  Map<String, Harm> accepted() {
    return accepted;
  }
}
