package dev.swarmsim.simulator.advice.audit;

import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Threshold;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Plays the everyday events of a cluster, and finds the harms that no rule explains. */
final class Survey {
  /** The nodes and replicas that all runs simulate, within the limits on their number. */
  private static final int BUDGET = 5_000;

  private static final int MIN_RUNS = 3;
  private static final int MAX_RUNS = 16;

  /** With more nodes, one run stands for the losses that take the same load. */
  private static final int SMALL_NODES = 20;

  private final EverydayEvents events;
  private final EventRuns runs;
  private final List<Event> chosen = new ArrayList<>();
  private final List<Event> unplayed = new ArrayList<>();
  private final List<Outcome> outcomes = new ArrayList<>();
  private final Map<String, SurveyReport.Accepted> accepted = new TreeMap<>(NaturalOrder.INSTANCE);
  private final Set<Event> repeated = new HashSet<>();

  /** The earlier event that stands for a chosen one, if its run shows no harm. */
  private final Map<Event, Event> samples = new HashMap<>();

  /** How many more runs may confirm a harm. */
  private int spareRuns;

  /** How an event was examined. */
  enum Method {
    PLAYED,
    COMPUTED,
    SKIPPED
  }

  /** The harms of an event. Without a quorum, all others follow from that. */
  record Outcome(Event event, Method method, List<Harm> harms, Optional<ScenarioSpec> run) {
    boolean isHarmless() {
      return method == Method.PLAYED && harms.isEmpty();
    }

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
  Survey(EverydayEvents events, boolean all, EventRuns runs) {
    this.events = events;
    this.runs = runs;
    this.spareRuns =
        all
            ? Integer.MAX_VALUE
            : Math.clamp(BUDGET / Math.max(1, events.size()), MIN_RUNS, MAX_RUNS);
    List<Event> ordered = inTurns(events.all());
    for (Event event : ordered) {
      if (event.kind() == Event.Kind.NOTHING) {
        outcomes.add(new Outcome(event, Method.PLAYED, events.compute(event), Optional.empty()));
      } else if (chosen.size() < spareRuns) {
        chosen.add(event);

      } else {
        unplayed.add(event);
      }
    }
    long nodes = ordered.stream().filter(one -> one.kind() == Event.Kind.NODE_LOSS).count();
    if (!all && nodes > SMALL_NODES) {
      findSamples();
    }
    for (Event event : chosen) {
      if (!samples.containsKey(event)) {
        var _ = runs.start(event);
      }
    }
  }

  /**
   * Finds the losses that take nothing, or the same as an earlier one, and in which the model finds
   * no harm.
   */
  private void findSamples() {
    var firsts = new HashMap<List<Object>, Event>();
    for (Event event : chosen.stream().filter(one -> one.kind().isLoss()).toList()) {
      var load = new HashSet<Object>();
      event.nodes().forEach(node -> load.addAll(events.load(node)));
      Event first = firsts.putIfAbsent(List.of(event.kind(), load), event);
      if ((first == null && !load.isEmpty()) || !events.compute(event).isEmpty()) {
        continue;
      }
      if (load.isEmpty()) {
        chosen.remove(event);
        unplayed.add(event);
      } else {
        samples.put(event, first);
      }
    }
  }

  /** Losses can be computed, so all but the first of each kind come last. */
  private static List<Event> inTurns(List<Event> all) {
    var counts = new EnumMap<Event.Kind, Integer>(Event.Kind.class);
    var turns = new HashMap<Event, Integer>();
    for (Event event : all) {
      int turn = counts.merge(event.kind(), 1, Integer::sum);
      turns.put(event, turn > 1 && event.kind().isLoss() ? MAX_RUNS + turn : turn);
    }
    return all.stream().sorted(Comparator.comparing(turns::get)).toList();
  }

  /**
   * Computes the events that have no run, and waits for the others. The caller's thread computes,
   * since the models share their objects with the rules.
   */
  void finish() {
    List<Outcome> computed = unplayed.stream().map(this::compute).toList();
    samples.values().removeIf(sample -> !play(sample).isHarmless());
    Runs.join(chosen.stream().filter(one -> !samples.containsKey(one)).map(runs::start).toList());
    for (Event event : chosen) {
      outcomes.add(
          samples.containsKey(event)
              ? new Outcome(event, Method.COMPUTED, List.of(), Optional.empty())
              : play(event));
    }
    outcomes.addAll(computed);
    outcomes.sort(Comparator.comparing(one -> one.event().kind()));
  }

  private Outcome compute(Event event) {
    return event.kind().isLoss()
        ? new Outcome(event, Method.COMPUTED, events.compute(event), Optional.empty())
        : new Outcome(event, Method.SKIPPED, List.of(), Optional.empty());
  }

  private Outcome play(Event event) {
    EventRuns.Result result = Runs.join(List.of(runs.start(event))).getFirst();
    return result instanceof EventRuns.Played played && played.harms().isPresent()
        ? new Outcome(event, Method.PLAYED, played.harms().get(), Optional.of(played.run()))
        : new Outcome(event, Method.SKIPPED, List.of(), Optional.empty());
  }

  /**
   * Returns a finding for each harm that none of these weaknesses explains, unless it is accepted.
   */
  List<ExaminedWeakness> unexplained(Collection<Weakness> known) {
    var bySubject = new HashMap<String, List<Weakness>>();
    Consumer<Weakness> learn =
        one -> {
          String key = one.rule().scope().isWide() ? "" : one.subject();
          bySubject.computeIfAbsent(key, _ -> new ArrayList<>()).add(one);
        };
    known.stream().filter(one -> !(one.proof() instanceof Weakness.Unexamined)).forEach(learn);
    var findings = new LinkedHashMap<String, ExaminedWeakness>();
    for (Outcome outcome : outcomes) {
      Event event = outcome.event();
      for (Harm harm : outcome.causes()) {
        String subject = events.subject(harm);
        String id = HarmRule.of(harm).id() + ":" + subject;
        if (Stream.of("", subject, event.target())
            .flatMap(key -> bySubject.getOrDefault(key, List.of()).stream())
            .anyMatch(one -> one.rule().scope().covers(one, event, harm))) {
          continue;
        }
        if (!Threshold.CHECK.counts(harm)
            || (!harm.concernsFiles() && events.accepts(event, harm))) {
          accepted.merge(
              Prose.word(harm.kind()) + ":" + subject,
              new SurveyReport.Accepted(event, harm),
              BinaryOperator.maxBy(Comparator.comparingLong(one -> one.harm().weight())));
        } else if (!findings.containsKey(id)
            || (harm.isCertain() && !findings.get(id).weakness().isDecided())) {
          Optional<ExaminedWeakness> finding = confirm(outcome, harm);
          finding.ifPresent(one -> findings.put(one.weakness().id(), one));
          finding.map(ExaminedWeakness::weakness).ifPresent(learn);
        }
      }
    }
    return List.copyOf(findings.values());
  }

  /**
   * Plays an event that was computed, or that several workloads have shared, while runs are left.
   */
  private Optional<ExaminedWeakness> confirm(Outcome outcome, Harm harm) {
    Event event = outcome.event();
    // A workload that grows may also take the room of another one.
    boolean alone =
        event.kind().isShared()
            && (harm.is(Harm.Kind.PROGRESS)
                || (harm.is(Harm.Kind.REPLICAS) && event.kind() == Event.Kind.UPDATE));
    List<Harm.Subject> own = event.workloads().stream().filter(harm.subject()::equals).toList();
    Event single = alone ? Event.of(event.kind(), harm.subject().name(), own) : event;
    if ((alone || outcome.method() == Method.COMPUTED) && spareRuns > 0 && repeated.add(single)) {
      spareRuns--;
    }
    if (!repeated.contains(single)) {
      return Optional.of(finding(outcome, harm));
    }
    Outcome again = play(single);
    for (Harm one : again.harms()) {
      boolean same =
          alone ? Threshold.CHECK.counts(one) && !one.concernsFiles() : one.is(harm.kind());
      if (same && one.subject().equals(harm.subject())) {
        return Optional.of(finding(again, one));
      }
    }
    // The model has found one order of events, and the run may have had another.
    boolean cleared = alone && again.method() == Method.PLAYED;
    return cleared ? Optional.empty() : Optional.of(finding(outcome, harm));
  }

  private ExaminedWeakness finding(Outcome outcome, Harm harm) {
    Event event = outcome.event();
    HarmRule rule = HarmRule.of(harm);
    boolean now = event.kind() == Event.Kind.NOTHING;
    String text =
        now || harm.is(Harm.Kind.REPLACEMENT)
            ? Prose.capitalized(harm.text())
            : "With " + event.text() + ", " + harm.text();
    Weakness.Proof proof = outcome.run().isEmpty() ? events.show(harm) : new Weakness.Observed();
    Weakness weakness =
        new Weakness(rule, rule.severity(event), events.subject(harm), text + ".", proof)
            .advising(rule.advice())
            .dependingOn(harm.reason().doubt().stream().toList())
            .causedBy(now ? Harm.Reason.NONE : harm.reason());
    String evidence = outcome.method() == Method.COMPUTED ? "Computed, and not seen in a run." : "";
    return new ExaminedWeakness(weakness, evidence, outcome.run(), Optional.empty());
  }

  /** Returns the events by kind, and the harms that {@link #unexplained} has accepted. */
  SurveyReport report() {
    return new SurveyReport(outcomes, accepted);
  }
}
