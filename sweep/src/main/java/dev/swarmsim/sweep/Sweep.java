package dev.swarmsim.sweep;

import dev.swarmsim.server.journal.SessionJournal;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.Wildcards;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Learns what a program does without faults, and then runs it once for each fault at each of its
 * requests. Use an instance once.
 */
public final class Sweep {
  /** Receives the counts after each trial, one call at a time. */
  public interface Progress {
    void ran(int trials, int planned, int failures);
  }

  private final Program program;
  private final SweepSettings settings;
  private final IgnorePatterns ignored;
  private final SweepNotes notes = new SweepNotes();
  private final Map<String, String> files = new ConcurrentHashMap<>();

  /** The directories of runs that the result does not name. */
  private final Set<Path> disposable = ConcurrentHashMap.newKeySet();

  private final Map<Path, SessionJournal> journals = new ConcurrentHashMap<>();
  private final long beganNanos = System.nanoTime();
  private ScenarioSpec scenario;
  private Supervisor.Mode mode;
  private int jobs;

  /**
   * @throws SweepException if the scenario has a part that a sweep cannot play
   */
  public Sweep(ScenarioSpec scenario, Program program, SweepSettings settings) {
    reject(
        !scenario.orchestrator().has(Capability.KUBERNETES_API)
            && !scenario.orchestrator().has(Capability.SWARM_API),
        "orchestrator");
    reject(scenario.swarm().isPresent(), "random");
    reject(scenario.campaignSeeds().isPresent(), "seeds");
    reject(!scenario.workload().isEmpty(), "workload");
    reject(scenario.liveness().isPresent(), "liveness");
    reject(!(scenario.verdict() instanceof ExpectedVerdict.Holds), "verdict");
    reject(!scenario.expect().sometimes().isEmpty(), "sometimes");
    reject(!scenario.seen().isEmpty(), "seen");
    reject(scenario.replay().isPresent(), "replay");
    reject(scenario.expect().history().isPresent(), "history");
    reject(scenario.steps().stream().anyMatch(step -> step.when().isPresent()), "when");
    reject(
        scenario.steps().stream().anyMatch(step -> step.action() instanceof Action.Skip), "skip");
    if (settings.account().isPresent() && !scenario.orchestrator().has(Capability.KUBERNETES_API)) {
      throw new SweepException(
          "only Kubernetes has service accounts, and this cluster is a swarm; sweep it without an"
              + " account");
    }
    this.scenario = scenario;
    this.program = program;
    this.settings = settings;
    this.ignored = new IgnorePatterns(settings.ignored());
    this.mode = settings.script() ? Supervisor.Mode.SCRIPT : Supervisor.Mode.UNKNOWN;
    this.jobs = settings.jobs();
  }

  private static void reject(boolean present, String key) {
    if (present) {
      throw new SweepException(
          "a sweep plays the same steps in every run, and cannot use the scenario's key \"%s\"; remove it"
              .formatted(key));
    }
  }

  /**
   * Runs the sweep. If the user stops it during the trials, the result has those that have ended.
   *
   * @throws SweepException if the program does not work without faults
   */
  public SweepResult run(Progress progress) throws InterruptedException {
    try {
      SweepResult result = sweep(progress);

      Stream.concat(result.failures().stream(), result.undecided().stream())
          .forEach(finding -> finding.journal().ifPresent(this::keep));
      return result;
    } finally {
      disposable.forEach(SweptCluster::delete);
    }
  }

  private void keep(Path directory) {
    try {
      if (disposable.remove(directory)) {
        journals.get(directory).keep(Duration.ofMinutes(1));
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private SweepResult sweep(Progress progress) throws InterruptedException {
    RunOutcome first = firstRun();
    if (first.doubt().isPresent()) {
      return undecided("Even without a fault, " + first.doubt().get() + ".", List.of(), first);
    }
    first.obstacles().forEach(clause -> notes.add("Even without a fault, " + clause));
    List<RunOutcome> clean = withOtherSeeds(first);
    if (!disagreements(clean).isEmpty() && jobs > 1) {
      jobs = 1;
      clean = withOtherSeeds(first);
      if (disagreements(clean).isEmpty()) {
        notes.add(
            "The trials ran one at a time, because two concurrent runs went wrong. Does the program"
                + " use a fixed port or file?");
      }
    }
    if (!disagreements(clean).isEmpty()) {
      List<Deviation> found = disagreements(clean);
      return undecided(
          "The program is not repeatable: in some runs without a fault, "
              + Deviation.summary(found)
              + ".",
          found,
          clean.stream().filter(RunOutcome::failed).findFirst().orElse(clean.getLast()));
    }
    List<String> skipped = skippedAfterFirst(clean);
    if (!skipped.isEmpty()) {
      // Their cause may be the seed, which the trials share with the first run.
      skipped = skippedAfterFirst(Stream.concat(clean.stream(), Stream.of(cleanRun(0))).toList());
    }
    if (!skipped.isEmpty()) {
      return undecided(
          "The program is not repeatable: only its first run has tried to %s. Does it keep state outside the cluster and its copied files?"
              .formatted(Prose.list(skipped)),
          List.of(),
          first);
    }
    Baseline baseline = baseline(clean);
    var plan = new TrialPlan(baseline, scenario.cluster().managers().count() > 1, mode);
    if (plan.writes() == 0) {
      return undecided(
          "The program has made no write that could get a fault. Give it work with the scenario's"
              + " steps, or more patience.",
          List.of(),
          clean.getLast());
    }
    List<SweepTrial> trials = selected(plan.trials());
    var verdicts = new ArrayList<>(confirmed(runTrials(trials, baseline, progress), baseline));
    // Such a read is one that only some runs send. Without any other trial, nothing was tested.
    List<String> unsent =
        verdicts.stream().allMatch(TrialVerdict::missedItsRead)
            ? List.of()
            : names(verdicts, TrialVerdict::missedItsRead);
    verdicts.removeIf(verdict -> unsent.contains(verdict.trial().toString()));

    notes.add(
        "It exited during its start or while it could not renew its lease, and recovered, in",
        names(verdicts, verdict -> verdict.passed() && verdict.run().exited()));
    program.notes().forEach(notes::add);
    notes.addUncompared(baseline, ignored);
    notes.add("Not tried, because the read did not occur again", unsent);
    notes.addUntried(plan, trials.size(), scenario, mode, settings);
    return new SweepResult(
        subject() + " " + plan.summary(),
        trials.size() - unsent.size(),
        names(verdicts, TrialVerdict::passed),
        TrialVerdict.group(verdicts.stream().filter(TrialVerdict::failed)),
        TrialVerdict.group(verdicts.stream().filter(verdict -> verdict.doubt().isPresent())),
        notes.lines());
  }

  private String subject() {
    return mode == Supervisor.Mode.SCRIPT
        ? "The program is a script: it ends by itself."
        : "The program counts as a controller: it keeps running.";
  }

  private static List<String> names(List<TrialVerdict> verdicts, Predicate<TrialVerdict> selected) {
    return verdicts.stream().filter(selected).map(verdict -> verdict.trial().toString()).toList();
  }

  private SweepResult undecided(String sentence, List<Deviation> deviations, RunOutcome run) {
    program.notes().forEach(notes::add);
    return new SweepResult(
        subject(),
        0,
        List.of(),
        List.of(),
        List.of(
            new SweepResult.Finding(
                sentence,
                List.of(),
                RunOutcome.details(deviations),
                run.lastOutput(),
                Optional.of(run.directory()))),
        notes.lines());
  }

  /** Runs the program alone, and learns whether it is a script. */
  private RunOutcome firstRun() throws InterruptedException {
    RunOutcome run = cleanRun(0);
    if (mode == Supervisor.Mode.UNKNOWN
        && run.ended()
        && scenario.steps().stream().anyMatch(step -> step.atNanos() > 0)) {
      // Those steps may have begun while the script slept.
      mode = Supervisor.Mode.SCRIPT;
      run = cleanRun(0);
    }
    if (run.failed()) {
      var finding =
          new SweepResult.Finding(
              "", List.of(), run.explanation(), run.lastOutput(), Optional.empty());
      var lines = new ArrayList<>(finding.details(name -> name));
      lines.addFirst(
          "cannot sweep this program: even without a fault, "
              + Deviation.summary(run.deviations()));
      throw new SweepException(String.join("\n", lines));
    }
    mode = run.ended() ? Supervisor.Mode.SCRIPT : Supervisor.Mode.CONTROLLER;
    // With its files inside, a journal can be replayed anywhere.
    files.putAll(scenario.files().inline());
    scenario =
        scenario
            .but()
            .files(new ScenarioFiles(new TreeMap<>(files), scenario.files().directory()))
            .build();
    return run;
  }

  private List<RunOutcome> withOtherSeeds(RunOutcome first) throws InterruptedException {
    // A name or a value with the time in seconds must show as chance.
    TimeUnit.SECONDS.sleep(mode == Supervisor.Mode.SCRIPT ? 1 : 0);
    return concurrently(List.of(() -> first, () -> cleanRun(1), () -> cleanRun(2)));
  }

  /** Returns work that no trial would do. A controller's other writes depend on its timing. */
  private List<String> skippedAfterFirst(List<RunOutcome> clean) {
    return baseline(clean).writesOfOnlyTheFirstRun().stream()
        .filter(call -> mode == Supervisor.Mode.SCRIPT || call.verb().equals("create"))
        .filter(call -> !ignored.includes(call.object().toString()))
        .map(Object::toString)
        .toList();
  }

  private static Baseline baseline(List<RunOutcome> clean) {
    return new Baseline(clean.stream().map(RunOutcome::rests).toList());
  }

  private static List<Deviation> disagreements(List<RunOutcome> clean) {
    return clean.stream()
        .filter(RunOutcome::failed)
        .findFirst()
        .map(RunOutcome::deviations)
        .orElseGet(() -> baseline(clean).disagreements());
  }

  private List<SweepTrial> selected(List<SweepTrial> all) {
    // The name of a trial may itself have a star.
    boolean exact = all.stream().anyMatch(trial -> trial.toString().equals(settings.trials()));
    List<SweepTrial> named =
        all.stream()
            .filter(trial ->
                exact
                    ? trial.toString().equals(settings.trials())
                    : Wildcards.match(settings.trials(), trial.toString()))
            .toList();
    if (named.isEmpty()) {
      throw new SweepException(
          "no trial is called \"%s\"; the first ones are:\n  %s"
              .formatted(
                  settings.trials(),
                  all.stream()
                      .limit(20)
                      .map(SweepTrial::toString)
                      .collect(Collectors.joining("\n  "))));
    }
    // By name, because a program may send its requests in another order on each machine.
    return named.stream()
        .filter(trial -> settings.shard().takes(trial.toString().hashCode()))
        .toList();
  }

  private List<TrialVerdict> runTrials(
      List<SweepTrial> trials, Baseline baseline, Progress progress) throws InterruptedException {
    var verdicts = new ConcurrentHashMap<SweepTrial, TrialVerdict>();
    var failures = new AtomicInteger();
    progress.ran(0, trials.size(), 0);
    try {
      concurrently(
          trials.stream()
              .<Callable<SweepTrial>>map(trial ->
                  () -> {
                    if (settings
                        .stop()
                        .reached(System.nanoTime() - beganNanos, failures.get())
                        .isEmpty()) {
                      TrialVerdict verdict =
                          TrialVerdict.decide(
                              trial,
                              patient ->
                                  run(
                                      new ProgramRun.Setup(
                                          scenario,
                                          mode,
                                          Optional.of(baseline),
                                          Optional.of(trial),
                                          patient)));
                      if (verdict.passed()) {
                        SweptCluster.delete(verdict.run().directory());
                        journals.remove(verdict.run().directory());
                      }
                      synchronized (progress) {
                        verdicts.put(trial, verdict);
                        progress.ran(
                            verdicts.size(),
                            trials.size(),
                            failures.addAndGet(verdict.failed() ? 1 : 0));
                      }
                    }
                    return trial;
                  })
              .toList());
    } catch (InterruptedException stopped) {
      if (!settings.stop().interrupted().getAsBoolean()) {
        throw stopped;
      }
    }
    return trials.stream().filter(verdicts::containsKey).map(verdicts::get).toList();
  }

  /**
   * Doubts the failures that a last run without a fault shows too, such as a value that changes
   * every minute.
   */
  private List<TrialVerdict> confirmed(List<TrialVerdict> verdicts, Baseline baseline)
      throws InterruptedException {
    if (verdicts.stream().noneMatch(TrialVerdict::failed)
        || settings.stop().interrupted().getAsBoolean()) {
      return verdicts;
    }
    RunOutcome control =
        run(new ProgramRun.Setup(scenario, mode, Optional.of(baseline), Optional.empty(), true));
    return verdicts.stream()
        .map(verdict ->
            verdict.failed()
                    && control.failed()
                    && Deviation.alike(control.deviations(), verdict.run().deviations())
                ? new TrialVerdict(
                    verdict.trial(),
                    control,
                    Optional.of(
                        "the program is not repeatable: a later run without a fault differs in"
                            + " the same way"))
                : verdict)
        .toList();
  }

  private RunOutcome cleanRun(int number) throws InterruptedException {
    return run(
        new ProgramRun.Setup(
            scenario.but().seed(scenario.seed() + number).build(),
            mode,
            Optional.empty(),
            Optional.empty(),
            false));
  }

  private RunOutcome run(ProgramRun.Setup setup) throws InterruptedException {
    try {
      Path directory = Files.createTempDirectory(settings.directory(), "swarmsim-trial-");
      disposable.add(directory);
      try {
        program.beforeRun(directory, settings.stop().interrupted());
        try (var cluster = new SweptCluster(setup.scenario(), settings.build(), directory, files)) {
          journals.put(directory, cluster.journal());
          return new ProgramRun(setup, program, settings, ignored, cluster).run(directory);
        }
      } finally {
        program.afterRun(directory);
      }
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Returns only when all runs have ended, so that no program is left behind. */
  private <T> List<T> concurrently(List<Callable<T>> tasks) throws InterruptedException {
    try (ExecutorService threads = Executors.newFixedThreadPool(jobs)) {
      try {
        var results = new ArrayList<T>();
        for (Future<T> result : tasks.stream().map(task -> threads.submit(task)).toList()) {
          results.add(result.get());
        }
        return results;
      } catch (ExecutionException failed) {
        switch (failed.getCause()) {
          case InterruptedException stopped -> throw stopped;
          case RuntimeException unchecked -> throw unchecked;
          default -> throw new IllegalStateException("a run has failed", failed);
        }
      } finally {
        threads.shutdownNow();
      }
    }
  }
}
