package dev.swarmsim.simulator.advice.outage;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.ReplayPlan;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.SeenEffect;
import dev.swarmsim.simulator.scenario.SeenEvent;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.read.EmbeddedSwarm;
import dev.swarmsim.simulator.scenario.read.Vocabularies;
import dev.swarmsim.simulator.scenario.write.ScenarioComments;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Writes the scenario of an outage from its events and an import of its cluster. */
public final class OutageScenario {

  /** The time before the first cause, in which the copy starts and a user can add steps. */
  private static final long LEAD_NANOS = 60 * SECOND_NANOS;

  private static final long QUIET_NANOS = 30 * 60 * SECOND_NANOS;
  private static final int MAX_STEPS = 5_000;
  private static final int MAX_EFFECTS = 200;

  private final EventImport orchestrator;
  private final EventRecord record;
  private final List<String> notes = new ArrayList<>();
  private final Map<Step, List<String>> comments = new LinkedHashMap<>();
  private final ImportedCluster imported;
  private final long sinceNanos;
  private final Optional<Long> untilNanos;
  private ImportedCluster start;
  private OutageTimeline outage;
  private long zeroNanos;

  /**
   * A scenario file.
   *
   * @param report the lines that say what was read, assumed and left out
   */
  public record Written(String text, List<String> report) {}

  /** The two times select one outage among the events. */
  public OutageScenario(
      EventImport orchestrator,
      EventRecord record,
      ImportedCluster imported,
      Optional<Instant> since,
      Optional<Instant> until) {
    this.sinceNanos = since.map(RealEvent::nanosOf).orElse(0L);
    this.untilNanos = until.map(RealEvent::nanosOf);
    this.orchestrator = orchestrator;
    this.record = record;
    this.imported = imported;
  }

  /**
   * Returns the file. Call it once.
   *
   * @param clusterPath how the file can refer to the import; empty to embed it
   * @throws ImportException if the events give no scenario
   * @throws CancellationException if it is cancelled
   */
  public Written write(Optional<String> clusterPath, BooleanSupplier cancelled) {
    notes.addAll(record.notes());
    findCauses();
    if (record.isDamaged()) {
      outage.doubt("a part of the events is damaged or cut off, so steps may be missing");
    }
    notes.addAll(outage.notes);
    notes.replaceAll(Prose::oneLine);
    requireReplayable();

    zeroNanos = outage.causes.getFirst().nanos() / SECOND_NANOS * SECOND_NANOS - LEAD_NANOS;
    ScenarioSpec draft = draft();
    ScenarioWriter.problem(draft, ScenarioRunner.reader())
        .ifPresent(problem -> {
          throw new ImportException(
              "these events give no valid scenario: " + Prose.oneLine(problem));
        });
    ScenarioSpec scenario = new OutageTrials(notes::add, cancelled).best(draft);
    comments.putIfAbsent(
        scenario.steps().getFirst(),
        List.of("guess: with these random choices, the run comes closest to what was seen"));
    String text =
        ScenarioWriter.write(
            scenario,
            new ScenarioComments(notes, comments),
            clusterPath.filter(_ -> start.equals(imported)));
    notes.addFirst(
        "read %s: %s and %s"
            .formatted(
                Prose.count(record.size(), "event"),
                Prose.count(outage.causes.size(), "cause"),
                Prose.count(scenario.seen().size() + scenario.seenEvents().size(), "effect")));
    return new Written(text, notes);
  }

  /** The import is from before the outage if any cause follows it. */
  private void findCauses() {
    long capturedNanos = orchestrator.capturedNanos(imported);
    List<RealEvent> all = record.events();
    long endNanos =
        untilNanos.orElse(Math.max(capturedNanos, all.isEmpty() ? 0 : all.getLast().nanos()));
    start = imported;
    outage = interpret(Math.max(sinceNanos, capturedNanos), endNanos);
    if (!interpret(capturedNanos, sinceNanos).causes.isEmpty()) {
      outage.doubt(
          "the cluster changed between its import and --since; use an import from just before the"
              + " outage, or from after it");
    } else if (!all.isEmpty() && all.getFirst().nanos() - capturedNanos > QUIET_NANOS) {
      notes.add(
          "assumed: nothing changed between the import at %s and %s"
              .formatted(RealEvent.date(capturedNanos), RealEvent.date(all.getFirst().nanos())));
    }

    var assumptions = new ArrayList<String>();
    List<RealEvent> earlier = all.stream().filter(event -> event.nanos() < capturedNanos).toList();
    Optional<EventImport.Start> rewound =
        orchestrator.rewind(imported, earlier, sinceNanos, assumptions::add);
    // Harm after the import is an outage too, so an earlier one must not take its place.
    boolean warned = sinceNanos == 0 && !harm().isEmpty();
    if (rewound.isPresent() && outage.causes.isEmpty() && !warned) {
      start = rewound.get().cluster();
      outage = interpret(Math.max(sinceNanos, rewound.get().nanos()), endNanos);
      notes.add(
          "assumed: the cluster started as it was imported later, at "
              + RealEvent.date(capturedNanos)
              + (assumptions.isEmpty() ? "" : ", except that " + String.join("; ", assumptions)));
    } else if (rewound.isPresent()) {
      notes.add(
          "left out: the causes between %s and the import at %s; to replay them, select them with --since and --until"
              .formatted(RealEvent.date(rewound.get().nanos()), RealEvent.date(capturedNanos)));
    } else if (outage.causes.isEmpty()) {
      // The events may be about nodes and workloads that the import lacks.
      outage.notes.addAll(interpret(sinceNanos, endNanos).notes);
    }
  }

  private OutageTimeline interpret(long fromNanos, long toNanos) {
    List<RealEvent> all = record.events();
    var timeline =
        new OutageTimeline(
            ClusterLayout.of(start), new OutageTimeline.Span(fromNanos, toNanos, all));
    orchestrator.interpret(
        start,
        all.stream()
            .filter(event -> event.nanos() >= fromNanos && event.nanos() <= toNanos)
            .toList(),
        timeline);
    timeline.finish();
    return timeline;
  }

  private List<String> harm() {
    return outage.seenEvents(nanos -> nanos).stream()
        .filter(event -> !event.reason().matches("Started|start"))
        .map(SeenEvent::text)
        .distinct()
        .toList();
  }

  private void requireReplayable() {
    if (outage.causes.isEmpty()) {
      List<RealEvent> all = record.events();
      if (!harm().isEmpty()) {
        notes.addFirst("events without a known cause: " + Prose.oneLine(Prose.list(harm())));
      } else if (!all.isEmpty()) {
        notes.addFirst(
            "the events are from %s to %s"
                .formatted(
                    RealEvent.date(all.getFirst().nanos()), RealEvent.date(all.getLast().nanos())));
      }
      notes.addFirst(
          "the events show nothing that can be replayed in this cluster and time, such as a failed"
              + " node, a drain or a release");
      throw new ImportException(String.join("\n  ", notes));
    } else if (outage.causes.size() > MAX_STEPS) {
      throw new ImportException(
          "the events have more than 5,000 causes, swarmsim's limit; select the outage with --since"
              + " and --until");
    } else if (!EmbeddedSwarm.fits(start.text())) {
      throw new ImportException(EmbeddedSwarm.TOO_LARGE);
    }
  }

  private long timeOf(long realNanos) {
    return Math.max(0, realNanos - zeroNanos) / SECOND_NANOS * SECOND_NANOS;
  }

  private ScenarioSpec draft() {
    // Without their cause, the starts and stops before the first step cannot be expected.
    List<SeenEvent> events =
        outage.seenEvents(this::timeOf).stream()
            .filter(event -> event.warning() || event.lastNanos() > LEAD_NANOS)
            .toList();
    var workloads = new TreeSet<String>();
    var listed = new ArrayList<SeenEvent>();
    var others = new ArrayList<SeenEvent>();
    events.forEach(
        event -> (workloads.add(event.workload()) || event.warning() ? listed : others).add(event));
    listed.addAll(spread(others));
    listed.sort(Comparator.comparingLong(SeenEvent::timeNanos));
    ScenarioSpec scenario =
        start
            .spec("outage")
            .but()
            .about(
                "A real outage, replayed from its events. The time 0s is "
                    + RealEvent.date(zeroNanos)
                    + ".")
            .containers(ContainerBehaviours.standard().but().images(outage.images).build())
            .steps(steps())
            .seen(spread(effects()))
            .replay(Optional.of(new ReplayPlan(listed, List.copyOf(outage.doubts))))
            .build();
    long endNanos =
        Math.max(scenario.standardEndNanos(), scenario.steps().getLast().atNanos() + LEAD_NANOS);
    // An outage without a remedy lasts as long as the selected time.
    long selectedNanos = Math.min(timeOf(untilNanos.orElse(0L)), endNanos + QUIET_NANOS);
    return scenario.but().endsNanos(Math.max(endNanos, selectedNanos)).build();
  }

  private List<Step> steps() {
    var steps = new ArrayList<Step>();
    long commandNanos = 0;
    for (OutageTimeline.Reason cause : outage.causes) {
      long previousNanos = steps.isEmpty() ? 0 : steps.getLast().atNanos();
      long atNanos = Math.max(previousNanos, timeOf(cause.nanos()));
      if (atNanos - previousNanos > QUIET_NANOS) {
        steps.add(
            new Step(
                Optional.empty(),
                previousNanos,
                new Action.Skip(atNanos - previousNanos),
                Optional.empty(),
                0));
      }
      if (cause.action() instanceof Action.Command) {
        // Two commands at one time would conflict over the version of their object.
        atNanos = Math.max(atNanos, commandNanos + SECOND_NANOS / 10);
        commandNanos = atNanos;
      }
      steps.add(
          new Step(
              Optional.empty(), atNanos, cause.action(), cause.forNanos(), 0, cause.mayFail()));
      comments.put(steps.getLast(), cause.comments());
    }
    return steps;
  }

  private List<SeenEffect> effects() {
    Vocabulary names = Vocabularies.of(ClusterLayout.of(start));
    var effects = new ArrayList<SeenEffect>();
    for (OutageTimeline.Consequence effect : outage.effects) {
      names
          .condition(effect.condition())
          .ifPresent(that ->
              effects.add(
                  new SeenEffect(timeOf(effect.nanos()), SeenEffect.USUAL_WITHIN_NANOS, that, 0)));
    }
    if (effects.size() < outage.effects.size()) {
      notes.add(
          "left out: "
              + Prose.count(outage.effects.size() - effects.size(), "effect")
              + " with a name that a condition cannot have");
    }
    return effects;
  }

  private <T> List<T> spread(List<T> effects) {
    if (effects.size() <= MAX_EFFECTS) {
      return effects;
    }
    notes.add(
        "left out: "
            + Prose.count(effects.size() - MAX_EFFECTS, "effect")
            + "; the others are spread evenly");
    return IntStream.range(0, MAX_EFFECTS)
        .mapToObj(i -> effects.get(i * (effects.size() - 1) / (MAX_EFFECTS - 1)))
        .toList();
  }
}
