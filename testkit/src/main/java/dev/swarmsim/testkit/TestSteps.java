package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.Step;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Schedules and records the faults and commands of a test that run in the background, and keeps
 * their results.
 */
final class TestSteps {
  private final WorldStage stage;
  private final TestRecording recording;
  private final Situations situations;
  private final List<ScheduledStep> faults = new ArrayList<>();
  private final List<ScheduledStep> commands = new ArrayList<>();
  private final List<Played> played = new ArrayList<>();
  private final IdentityHashMap<FaultTimeline, List<Played>> byTimeline = new IdentityHashMap<>();
  private int ids;
  private int timelines;

  /** An entry of a timeline and its step. A waiting fault has no step until its moment comes. */
  static final class Played {
    final TimelineEntry entry;
    private final long originNanos;
    Optional<ScheduledStep> step = Optional.empty();

    Played(TimelineEntry entry, long originNanos) {
      this.entry = entry;
      this.originNanos = originNanos;
    }

    /** Returns the entry with a fixed time, since its moment may come only after other faults. */
    private TimelineEntry standingAlone() {
      Step began = step.orElseThrow().step();
      long millis = TimeUnit.NANOSECONDS.toMillis(began.atNanos() - originNanos);
      return entry.moment().isEmpty()
          ? entry
          : entry
              .waitingFor(Optional.empty())
              .at(TimeUnit.MILLISECONDS.toNanos(millis))
              .doing(began.action());
    }

    boolean hadEffect() {
      return step.filter(ScheduledStep::hadEffect).isPresent();
    }
  }

  TestSteps(WorldStage stage, TestRecording recording, Situations situations) {
    this.stage = stage;
    this.recording = recording;
    this.situations = situations;
    // A later step may test that an object is gone.
    stage.cluster().trackObjects();
  }

  /** The id seeds the choice of a random target. */
  String nextId() {
    return "step-" + ++ids;
  }

  /** Returns a number that grows with each further step or timeline. */
  int version() {
    return ids + timelines;
  }

  /** Schedules a single step; see {@link ScheduledStep}. */
  ScheduledStep schedule(Step step, Consumer<CheckResult> problems) {
    ScheduledStep scheduled = start(step, 0, problems);
    if (step.action() instanceof Action.Command && step.mayFail()) {
      commands.add(scheduled);
    } else if (step.action() instanceof Fault
        && !FaultCatalogue.has(step.action(), FaultKind.Trait.RECOVERY)) {
      faults.add(scheduled);
    }
    return scheduled;
  }

  /** Schedules the entries of a timeline that starts at a time. */
  List<Played> schedule(FaultTimeline timeline, long originNanos) {
    timeline.cluster().ifPresent(this::requireSameNodes);
    String prefix = ++timelines == 1 ? "" : "t" + timelines + "-";
    long lastMomentNanos = originNanos + timeline.lastMomentNanos();
    var entries = new ArrayList<Played>();
    for (TimelineEntry entry : timeline.entries()) {
      String id = entry.origin().map(origin -> prefix + origin.id()).orElseGet(this::nextId);
      var one = new Played(entry, originNanos);
      entries.add(one);
      if (entry.moment().isEmpty() && entry.hitsAnyWorkload()) {
        stage
            .cluster()
            .infrastructure()
            .queue()
            .at(originNanos + entry.startNanos(), () -> play(one, id, originNanos));
      } else if (entry.moment().isEmpty()) {
        play(one, id, originNanos);
      } else {
        situations.await(entry.moment().get(), () -> momentCame(one, id, lastMomentNanos));
      }
    }
    played.addAll(entries);
    byTimeline.put(timeline, entries);
    return entries;
  }

  /** Notes in each timeline which of its entries have become these steps. */
  void blame(Set<String> stepIds) {
    byTimeline.forEach((timeline, entries) ->
        timeline.blame(
            entries.stream()
                .filter(one ->
                    one.step.flatMap(own -> own.step().id()).filter(stepIds::contains).isPresent())
                .map(Played::standingAlone)
                .toList()));
  }

  private void requireSameNodes(ClusterLayout drawnFor) {
    ClusterLayout own = stage.scenario().cluster();
    if (!own.orchestrator().equals(drawnFor.orchestrator())
        || !own.names().equals(drawnFor.names())) {
      throw new IllegalArgumentException(
          "the timeline is for %s on %s, but this is %s on %s; give Timelines.on a builder with the same nodes"
              .formatted(
                  drawnFor.orchestrator().title(),
                  drawnFor.names(),
                  own.orchestrator().title(),
                  own.names()));
    }
  }

  private void momentCame(Played fault, String id, long lastMomentNanos) {
    if (stage.nowNanos() < lastMomentNanos) {
      // Start 1 ns later. The saved scenario has a fixed time for this fault, and at the moment's
      // exact time the step would run before the event that it waited for.
      play(fault, id, stage.nowNanos() + 1);
    }
  }

  /** Replaces the placeholders of an entry, which no scenario has, and schedules it. */
  private void play(Played one, String id, long fromNanos) {
    TimelineEntry entry = one.entry;
    if (entry.hitsAnyWorkload()) {
      List<String> running = List.copyOf(stage.view().placement().keySet());
      if (running.isEmpty()) {
        return;
      }
      RandomGenerator random = stage.cluster().infrastructure().streams().stream("workload", id);
      entry = entry.onWorkload(running.get(random.nextInt(running.size())));
    }
    Action action =
        ActionTargets.mapped(
            entry.action(),
            target ->
                target.equals(TimelineEntry.CANDIDATE) ? situations.latestCandidate() : target);
    int number = entry.origin().map(TimelineEntry.Origin::number).orElse(0);
    ScheduledStep scheduled = start(entry.doing(action).step(id, fromNanos), number, _ -> {});
    if (entry.isCommand()) {
      commands.add(scheduled);
    }
    one.step = Optional.of(scheduled);
  }

  private ScheduledStep start(Step step, int number, Consumer<CheckResult> problems) {
    Step renamed = stage.renamed(step);
    recording.add(renamed);
    return new ScheduledStep(stage, renamed, number, situations, problems);
  }

  /** With a timeline, single faults are the test's setup, and do not count. */
  boolean anyFaultHadEffect() {
    return played.isEmpty()
        ? faults.stream().anyMatch(ScheduledStep::hadEffect)
        : played.stream().anyMatch(one -> !one.entry.isCommand() && one.hadEffect());
  }

  /** Returns the commands that may fail, in the order of their starts. */
  List<ScheduledStep> commands() {
    return commands;
  }

  /** Returns the entries of all timelines. */
  List<Played> played() {
    return played;
  }
}
