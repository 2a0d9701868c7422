package dev.swarmsim.server.sweep;

import dev.swarmsim.server.observed.ObservedObject;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.cluster.steps.ExpectationWatch;
import dev.swarmsim.simulator.cluster.steps.Ledger;
import dev.swarmsim.simulator.cluster.steps.StepSequence;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import dev.swarmsim.simulator.text.Durations;
import dev.swarmsim.simulator.time.EventQueue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Plays the scenario once with the program, and decides when each phase has come to rest.
 *
 * <p>It has three clocks. <em>Waited time</em> is real time, but passes more slowly while the
 * program computes, so that a busy machine does not look like a program at rest. The cluster's
 * virtual time follows it, {@link #SPEED} times as fast while the cluster has work. The scenario's
 * time, which its expectations use, jumps from one phase to the next.
 */
final class ProgramRun {
  private static final int SPEED = 20;
  private static final int BUSY_DIVISOR = 4;
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** The virtual time in which an orchestrator reacts to a change. */
  private static final long REACTION_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The same with a margin for its periodic work, and for its recovery from an outage. */
  private static final long LATE_REACTION_NANOS = TimeUnit.MINUTES.toNanos(1);

  /**
   * The virtual time that an orchestrator gets for unfinished work: more than Kubernetes takes to
   * evict a pod.
   */
  private static final long WORK_NANOS = TimeUnit.MINUTES.toNanos(6);

  /**
   * What to run.
   *
   * @param baseline empty while it is being learned
   * @param patient whether the program gets the long patience to repair a difference
   */
  record Setup(
      ScenarioSpec scenario,
      Supervisor.Mode mode,
      Optional<Baseline> baseline,
      Optional<SweepTrial> trial,
      boolean patient) {}

  private final Setup setup;
  private final SweepSettings settings;
  private final IgnorePatterns ignored;
  private final SweptCluster cluster;
  private final ProgramTraffic traffic;
  private final Supervisor supervisor;
  private final ProgramOutput output = new ProgramOutput();
  private final EventQueue scenarioTime = new EventQueue();
  private final Ledger expectations = new Ledger();
  private final List<Rest> rests = new ArrayList<>();
  private final List<Deviation> deviations = new ArrayList<>();
  private Optional<String> doubt = Optional.empty();
  private boolean slow;
  private boolean fired;

  // The present phase.
  private Rest now = new Rest(0, List.of(), Set.of(), List.of(), Set.of(), 0);
  private boolean disturbed;
  private boolean lastPhase;

  /** Whether a step was a fault, whose effects may begin only after minutes. */
  private boolean faultyStep;

  private long deadlineNanos;

  /** The waited time since the last change. */
  private long quietNanos;

  /** The waited time for which events have been held back. */
  private long behindNanos;

  /** The virtual time since the last step or write. */
  private long workedNanos;

  ProgramRun(
      Setup setup,
      Program program,
      SweepSettings settings,
      IgnorePatterns ignored,
      SweptCluster cluster) {
    this.setup = setup;
    this.settings = settings;
    this.ignored = ignored;
    this.cluster = cluster;
    this.traffic =
        new ProgramTraffic(
            cluster, setup.trial(), call -> setup.baseline().orElseThrow().names().of(call));
    this.supervisor =
        new Supervisor(program, setup.mode(), settings.timeoutNanos(), cluster, traffic, output);
  }

  /**
   * Runs until the end or the first deviation, and writes the program's output into a directory.
   *
   * @throws InterruptedException also if the user has stopped the sweep
   */
  RunOutcome run(Path directory) throws IOException, InterruptedException {
    ScenarioSpec scenario = setup.scenario();
    long[] times =
        LongStream.concat(LongStream.of(0), scenario.steps().stream().mapToLong(Step::atNanos))
            .distinct()
            .sorted()
            .toArray();
    cluster.run(
        stage -> {
          var watch =
              new ExpectationWatch(scenarioTime, stage.facts(), expectations, scenario.endsNanos());
          watch.watch(scenario.expect());
          stage.afterEachEvent(
              () -> {
                if (stage.nextNanos() > stage.nowNanos()) {
                  watch.evaluate();
                }
              });
        });
    try (supervisor) {
      for (int i = 0; i < times.length && deviations.isEmpty(); i++) {
        lastPhase = i == times.length - 1;
        play(times[i], lastPhase ? scenario.endsNanos() : times[i + 1]);
      }
    }
    cluster.live().violations().first().stream()
        .findFirst()
        .ifPresent(
            broken -> {
              doubt = Optional.of("the cluster has broken its built-in check " + broken.check());
              deviations.add(
                  new Deviation(Deviation.Kind.EXPECTATION, broken.check(), broken.text()));
            });
    Files.write(directory.resolve("output.txt"), output.text().getBytes(StandardCharsets.UTF_8));
    return new RunOutcome(
        setup.baseline().isEmpty() ? rests : List.of(),
        deviations,
        traffic.hasFired() || cluster.ask(stage -> traffic.isBehind()),
        doubt,
        slow,
        supervisor.isDone(),
        RunOutcome.lastLines(output.text()),
        directory);
  }

  private void play(long fromNanos, long toNanos) throws IOException, InterruptedException {
    deadlineNanos = System.nanoTime() + settings.timeoutNanos();
    faultyStep = false;
    behindNanos = 0;
    if (fromNanos == 0) {
      runSteps(0);
      do {
        skip(REACTION_NANOS);
      } while (isWorking());
    }
    long endNanos = cluster.ask(SimStage::nowNanos) + toNanos - fromNanos;
    cluster.run(stage -> traffic.beginPhase(fromNanos));
    disturbed = cluster.ask(stage -> traffic.due().isPresent());
    if (fromNanos > 0) {
      runSteps(fromNanos);
    } else if (deviations.isEmpty()) {
      testExpectations(0);
      supervisor.start();
    }
    quietNanos = 0;
    while (deviations.isEmpty()) {
      tick();
      if (isQuiet()) {
        long gapNanos = endNanos - cluster.ask(SimStage::nowNanos);
        boolean expected = setup.baseline().isPresent() && differences().isEmpty() && !faultyStep;
        if (gapNanos <= 0 && (expected || (workedNanos >= LATE_REACTION_NANOS && !isWorking()))) {
          deviations.addAll(differences());
          rests.add(now);
          testExpectations(toNanos);
          return;
        }
        skip(
            expected && gapNanos <= LATE_REACTION_NANOS
                ? gapNanos
                : Math.clamp(gapNanos / 4, 2 * REACTION_NANOS, WORK_NANOS));
      }
    }
  }

  private void runSteps(long atNanos) throws IOException, InterruptedException {
    List<Step> steps = setup.scenario().steps();
    for (int i = 0; i < steps.size() && deviations.isEmpty(); i++) {
      if (steps.get(i).atNanos() == atNanos) {
        runStep(i, steps.get(i));
      }
    }
  }

  private void runStep(int index, Step step) throws IOException, InterruptedException {
    while (cluster.ask(traffic::isInOutage) && deviations.isEmpty()) {
      tick();
    }
    quietNanos = 0;
    workedNanos = 0;
    faultyStep |= step.action() instanceof Fault;
    // A real command takes time to start, in which the cluster establishes a new definition.
    skip(TICK_NANOS);
    cluster.startStep(index);
    StepSequence sequence = cluster.ask(stage -> cluster.live().playedSteps());
    while (!cluster.ask(stage -> sequence.ended())
        && deviations.isEmpty()
        && (quietNanos < longestPauseNanos()
            || isWorking()
            || (!supervisor.isRunning() && workedNanos < WORK_NANOS))) {
      tick();
    }
    Optional<String> error =
        cluster.ask(stage -> sequence.ended() ? sequence.error() : Optional.of("it does not end"));
    if (error.isPresent() && deviations.isEmpty()) {
      if (cluster.ask(traffic::isInOutage)) {
        doubt =
            Optional.of(
                "the loss of the quorum has also hit the scenario's step in line " + step.line());
      }
      deviations.add(
          new Deviation(
              Deviation.Kind.STEP,
              "line " + step.line(),
              Passwords.hide(step.action().toString()) + ": " + error.get()));
      deviations.addAll(differences());
    }
  }

  private void testExpectations(long untilNanos) {
    cluster.run(
        stage -> {
          while (scenarioTime.nextNanos() <= untilNanos) {
            scenarioTime.step();
          }
          expectations.results().stream()
              .filter(result -> result.outcome() == CheckResult.Outcome.BROKEN)
              .forEach(
                  broken ->
                      deviations.add(
                          new Deviation(
                              Deviation.Kind.EXPECTATION,
                              "\"" + broken.name() + "\"",
                              "line " + broken.line() + ": " + broken.detail())));
        });
  }

  /** Lets a little time pass, and looks at the program and the cluster. */
  private void tick() throws IOException, InterruptedException {
    if (supervisor.isRunning()) {
      TimeUnit.NANOSECONDS.sleep(TICK_NANOS);
    }
    if (settings.stop().interrupted().getAsBoolean()) {
      throw new InterruptedException();
    }
    boolean scriptRan = setup.mode() != Supervisor.Mode.CONTROLLER && supervisor.isRunning();
    supervisor.supervise().ifPresent(deviations::add);
    long waitedNanos = supervisor.wasBusy() ? TICK_NANOS / BUSY_DIVISOR : TICK_NANOS;
    boolean inOutage = cluster.ask(traffic::isInOutage);
    workedNanos = inOutage ? 0 : workedNanos;
    // Otherwise the cluster waits for the program, and the timeout of a step must not come early.
    boolean clustersTurn =
        !supervisor.isStarting() && (workedNanos < REACTION_NANOS || isWorking());
    skip(clustersTurn ? waitedNanos * SPEED : waitedNanos);
    quietNanos += waitedNanos;
    observe();
    behindNanos = cluster.ask(stage -> traffic.isBehind()) ? behindNanos + waitedNanos : 0;
    if (behindNanos > 0 && isTimeToRelease()) {
      cluster.run(stage -> traffic.release());
    }
    if (traffic.hasFired() && !fired) {
      fired = true;
      disturbed = true;
      quietNanos = 0;
      deadlineNanos = System.nanoTime() + settings.timeoutNanos();
    } else if (supervisor.isStarting() || (scriptRan && supervisor.isDone()) || inOutage) {
      quietNanos = 0;
    }
    if (!deviations.isEmpty()) {
      deviations.addAll(differences());
    }
  }

  private void observe() {
    Rest before = now;
    now =
        cluster.ask(
            stage -> {
              List<ObservedObject> objects = ignored.without(cluster.observer().objects());
              if (!objects.equals(before.objects())) {
                traffic.objectsChanged();
              }
              return traffic.rest(objects);
            });
    boolean changed = !now.objects().equals(before.objects());
    boolean wrote = now.writes() > before.writes();
    if (wrote && (changed || setup.mode() == Supervisor.Mode.SCRIPT)) {
      workedNanos = 0;
    }
    // Later changes without a write are those of containers that keep failing.
    if (changed
        && (workedNanos < WORK_NANOS || !cluster.ask(stage -> cluster.observer().isWorking()))) {
      slow |= quietNanos > settings.patienceNanos() * 2 / 3;
      quietNanos = 0;
    }
    if (setup.mode() == Supervisor.Mode.SCRIPT && supervisor.isRunning()) {
      deadlineNanos = System.nanoTime() + settings.timeoutNanos();
    }
    int maxWrites =
        Math.min(
            ProgramTraffic.MAX_WRITES,
            setup
                .baseline()
                .map(clean -> 100 + 10 * clean.rest(rests.size()).writes())
                .orElse(Integer.MAX_VALUE));
    if (now.writes() >= maxWrites) {
      restless(
          "it has made %d writes or more, lately to %s"
              .formatted(
                  maxWrites,
                  now.requests().stream()
                      .map(Rest.Request::call)
                      .filter(call -> !call.isWatch())
                      .toList()
                      .getLast()));
    } else if (quietNanos == 0 && System.nanoTime() - deadlineNanos > 0) {
      restless(
          "after the timeout of %s it still changes the cluster"
              .formatted(Durations.format(settings.timeoutNanos())));
      new Baseline(List.of(List.of(before)))
          .compare(List.of(now))
          .forEach(change -> restless("last change: " + change.detail()));
    }
  }

  private void restless(String detail) {
    deviations.add(new Deviation(Deviation.Kind.STUCK, "never comes to rest", detail));
  }

  /**
   * A watch stays behind until the program has acted on its old view. If that does no visible harm,
   * it stays so during the next steps.
   */
  private boolean isTimeToRelease() {
    if (setup.trial().orElseThrow().fault() == SweepFault.BREAK_WATCH) {
      return true;
    } else if (quietNanos < settings.patienceNanos() / 3) {
      // An old view can keep a correct program busy: it recreates what the garbage collector
      // deletes.
      return behindNanos >= settings.patienceNanos()
          || now.writes() > 10 + 2 * setup.baseline().orElseThrow().rest(rests.size()).writes();
    }
    return lastPhase
        || setup.mode() == Supervisor.Mode.SCRIPT
        || cluster.ask(stage -> traffic.due().isEmpty())
        || !differences().isEmpty();
  }

  /** Returns whether the program has had enough time to act. */
  private boolean isQuiet() {
    if (!deviations.isEmpty()
        || (setup.mode() == Supervisor.Mode.SCRIPT && supervisor.isRunning())) {
      return false;
    } else if (setup.baseline().isEmpty()) {
      // A program without a watch may be a script that sleeps, or may poll slowly.
      boolean unsure =
          setup.mode() == Supervisor.Mode.UNKNOWN
              && supervisor.isRunning()
              && now.watches().isEmpty();
      return quietNanos >= (unsure ? settings.longPatienceNanos() : settings.patienceNanos());
    } else if (quietNanos < 2 * TICK_NANOS) {
      return false;
    } else if (!differences().isEmpty()) {
      return quietNanos >= longestPauseNanos();
    }
    // With the right objects, only a retry after the fault can still do harm.
    boolean asUsual =
        !disturbed
            && !cluster.ask(stage -> traffic.isBehind())
            && now.watches().containsAll(setup.baseline().get().rest(rests.size()).watches());
    return quietNanos
        >= (!asUsual ? settings.patienceNanos() : lastPhase ? settings.patienceNanos() / 3 : 0);
  }

  private long longestPauseNanos() {
    return setup.patient() || setup.baseline().isEmpty()
        ? settings.longPatienceNanos()
        : settings.patienceNanos();
  }

  private List<Deviation> differences() {
    return setup
        .baseline()
        .map(clean -> clean.compare(Stream.concat(rests.stream(), Stream.of(now)).toList()))
        .orElse(List.of());
  }

  private boolean isWorking() {
    return workedNanos < WORK_NANOS
        && (faultyStep || cluster.ask(stage -> cluster.observer().isWorking()));
  }

  private void skip(long nanos) {
    cluster.live().skip(nanos).join();
    workedNanos += nanos;
  }
}
