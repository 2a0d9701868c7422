package dev.swarmsim.simulator.outage;

import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.imported.ImportException;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Behaviour;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ContainerBehaviours;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.SeenEffect;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.read.EmbeddedSwarm;
import dev.swarmsim.simulator.scenario.read.Vocabularies;
import dev.swarmsim.simulator.scenario.write.ScenarioComments;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import dev.swarmsim.simulator.text.Prose;
import dev.swarmsim.simulator.verdict.ScenarioRun;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Writes the scenario of an outage from its events and an import of its cluster. */
public final class OutageScenario {
  private static final long SECOND = RealEvent.SECOND;

  /** The time before the first cause, in which the copy starts and a user can add steps. */
  private static final long LEAD_NANOS = 60 * SECOND;

  private static final long QUIET_NANOS = 30 * 60 * SECOND;
  private static final int MAX_STEPS = 5_000;
  private static final int MAX_EFFECTS = 100;

  /** Limits the search for the order of equally good nodes, in runs and in their events. */
  private static final int MAX_ORDERS = 8;

  private static final long MAX_SEARCH_EVENTS = 3_000_000;

  private final EventImport orchestrator;
  private final EventRecord record;
  private final List<String> notes = new ArrayList<>();
  private final Map<Step, List<String>> comments = new LinkedHashMap<>();
  private final ImportedCluster imported;
  private ImportedCluster start;
  private OutageTimeline outage;
  private long zeroNanos;

  /**
   * A scenario file.
   *
   * @param report the lines that say what was read, assumed and left out
   */
  public record Written(String text, List<String> report) {}

  public OutageScenario(EventImport orchestrator, EventRecord record, ImportedCluster imported) {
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
    notes.addAll(outage.notes);
    String unused = record.countsWithout(outage.used);
    if (!unused.isEmpty()) {
      notes.add("events that were not used: " + unused);
    }
    notes.replaceAll(Prose::oneLine);
    requireReplayable();

    zeroNanos = outage.causes.getFirst().nanos() / SECOND * SECOND - LEAD_NANOS;
    ScenarioSpec draft = draft();
    ScenarioWriter.problem(draft, Orchestrators.parser())
        .ifPresent(
            problem -> {
              throw new ImportException(
                  "these events give no valid scenario: " + Prose.oneLine(problem));
            });
    ScenarioSpec scenario = withBestOrder(draft, cancelled);
    String text =
        ScenarioWriter.write(
            scenario,
            new ScenarioComments(notes, comments),
            clusterPath.filter(path -> start.equals(imported)));
    notes.addFirst(
        "read %s: %s and %s"
            .formatted(
                Prose.count(record.size(), "event"),
                Prose.count(outage.causes.size(), "cause"),
                Prose.count(scenario.seen().size(), "effect")));
    return new Written(text, notes);
  }

  /** The import is from before the outage if any cause follows it. */
  private void findCauses() {
    long capturedNanos = orchestrator.capturedNanos(imported);
    interpret(new EventImport.Start(imported, capturedNanos));
    long firstNanos = record.events().isEmpty() ? 0 : record.events().getFirst().nanos();
    if (firstNanos - capturedNanos > QUIET_NANOS) {
      notes.add(
          "assumed: nothing changed between the import at %s and %s"
              .formatted(RealEvent.date(capturedNanos), RealEvent.date(firstNanos)));
    }
    var assumptions = new ArrayList<String>();
    List<RealEvent> earlier =
        record.events().stream().filter(event -> event.nanos() < capturedNanos).toList();
    Optional<EventImport.Start> rewound = orchestrator.rewind(imported, earlier, assumptions::add);
    if (rewound.isEmpty()) {
      if (outage.causes.isEmpty()) {
        // The events may be about nodes and workloads that the import lacks.
        var whole = new OutageTimeline(ClusterLayout.of(imported));
        orchestrator.interpret(imported, record.events(), whole);
        whole.finish();
        outage.notes.addAll(whole.notes);
      }
      return;
    }
    if (outage.causes.isEmpty()) {
      interpret(rewound.get());
      notes.add(
          "assumed: the cluster started as it was imported later, at "
              + RealEvent.date(capturedNanos)
              + (assumptions.isEmpty() ? "" : ", except that " + String.join("; ", assumptions)));
    } else {
      notes.add(
          "left out: the causes between %s and the import at %s; to replay them, use an import from before or after all events"
              .formatted(RealEvent.date(rewound.get().nanos()), RealEvent.date(capturedNanos)));
    }
  }

  private void interpret(EventImport.Start from) {
    start = from.cluster();
    outage = new OutageTimeline(ClusterLayout.of(start));
    orchestrator.interpret(
        start,
        record.events().stream().filter(event -> event.nanos() >= from.nanos()).toList(),
        outage);
    outage.finish();
  }

  private void requireReplayable() {
    if (outage.causes.isEmpty()) {
      notes.addFirst(
          "the events show nothing that can be replayed in this cluster: no node that failed,"
              + " returned or was drained, no scaling and no new image");
      throw new ImportException(String.join("\n  ", notes));
    } else if (outage.causes.size() > MAX_STEPS) {
      throw new ImportException(
          "the events have more than 5,000 causes, swarmsim's limit; save only the time of the"
              + " outage");
    } else if (!EmbeddedSwarm.fits(start.text())) {
      throw new ImportException(EmbeddedSwarm.TOO_LARGE);
    }
  }

  private long timeOf(long realNanos) {
    return Math.max(0, realNanos - zeroNanos) / SECOND * SECOND;
  }

  private ScenarioSpec draft() {
    var images = new TreeMap<String, Behaviour>();
    Behaviour usual = Behaviour.standard();
    for (String image : outage.missingImages) {
      images.put(
          image,
          new Behaviour(
              new Behaviour.Image(true, usual.image().pull(), usual.image().pulling()),
              usual.creation(),
              usual.start(),
              usual.starting(),
              usual.stop(),
              usual.exits(),
              usual.memory(),
              usual.health(),
              usual.logs()));
    }
    ScenarioSpec scenario =
        start
            .spec("outage")
            .but()
            .about(
                "A real outage, replayed from its events. The time 0s is "
                    + RealEvent.date(zeroNanos)
                    + ".")
            .containers(ContainerBehaviours.standard().but().images(images).build())
            .steps(steps())
            .seen(effects())
            .build();
    long endNanos =
        Math.max(scenario.standardEndNanos(), scenario.steps().getLast().atNanos() + LEAD_NANOS);
    return scenario.but().endsNanos(endNanos).build();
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
        atNanos = Math.max(atNanos, commandNanos + SECOND / 10);
        commandNanos = atNanos;
      }
      steps.add(
          new Step(
              Optional.empty(), atNanos, cause.action(), Optional.empty(), 0, cause.mayFail()));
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
          .ifPresent(
              that ->
                  effects.add(
                      new SeenEffect(
                          timeOf(effect.nanos()), SeenEffect.USUAL_WITHIN_NANOS, that, 0)));
    }
    if (effects.size() < outage.effects.size()) {
      notes.add(
          "left out: "
              + Prose.count(outage.effects.size() - effects.size(), "effect")
              + " with a name that a condition cannot have");
    }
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

  /**
   * A real scheduler chooses at random among equally good nodes, and a later failure hits what it
   * has chosen. So several orders are run, and the one that misses the fewest effects is kept.
   */
  private ScenarioSpec withBestOrder(ScenarioSpec draft, BooleanSupplier cancelled) {
    ScenarioSpec best = draft;
    Optional<List<String>> misses = Optional.empty();
    long events = 0;
    for (int order = 0;
        order < MAX_ORDERS && !misses.equals(Optional.of(List.<String>of()));
        order++) {
      ScenarioSpec candidate = order == 0 ? draft : shuffled(draft, order);
      ScenarioRun run = ScenarioRun.open(candidate, RunSettings.DEFAULT);
      while (events < MAX_SEARCH_EVENTS && run.step()) {
        events++;
        if (cancelled.getAsBoolean()) {
          throw new CancellationException();
        }
      }
      if (events == MAX_SEARCH_EVENTS) {
        break;
      }
      List<String> failed =
          run.end().checks().stream()
              .filter(check -> check.outcome() != CheckResult.Outcome.HELD)
              .map(CheckResult::name)
              .toList();
      if (misses.isEmpty() || failed.size() < misses.get().size()) {
        best = candidate;
        misses = Optional.of(failed);
      }
    }
    if (misses.isEmpty()) {
      notes.add("note: the run is long, so the import has not tried it");
    } else if (!misses.get().isEmpty()) {
      notes.add(
          "differs: the run fails at "
              + Prose.list(misses.get().stream().map(name -> '"' + name + '"').toList()));
    }
    if (draft.seen().isEmpty()) {
      notes.add(
          "note: the events show no effect that can be checked, so a pass says only that the steps"
              + " ran");
    }
    return best;
  }

  private ScenarioSpec shuffled(ScenarioSpec draft, int order) {
    var steps = new ArrayList<>(draft.steps());
    steps.addFirst(
        new Step(Optional.empty(), 5 * SECOND, new Action.Shuffle(order), Optional.empty(), 0));
    comments.put(
        steps.getFirst(),
        List.of("guess: with these random choices, the run comes closest to what was seen"));
    return draft.but().steps(steps).build();
  }
}
