package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.check.Violation;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.Workspace;
import dev.swarmsim.simulator.generate.ScenarioGenerator;
import dev.swarmsim.simulator.imported.SwarmFile;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.scenario.DockerCommandLine;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.Passwords;
import dev.swarmsim.simulator.scenario.Scenario;
import dev.swarmsim.simulator.scenario.ScenarioReader;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.world.SimWorld;
import dev.swarmsim.simulator.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a scenario and decides its verdict. The same scenario, seed and version always produce the
 * same events, and so the same trace hash.
 */
public final class ScenarioRunner {
  private final Scenario scenario;
  private final Ledger ledger = new Ledger();
  private StepRunner steps;
  private final List<StepRunner> added = new ArrayList<>();
  private ExpectationWatch expectations;
  private final Map<String, Integer> named = new TreeMap<>();
  private final WorldStage stage;
  private final SimWorld world;
  private final long seed;
  private final EventBudget budget;
  private final long endsNanos;
  private final Optional<Reroll> reroll;
  private final HistoryWatch history;
  private final Marks marks = new Marks();
  private final boolean counts;
  private final long lastExpectationNanos;
  private Optional<LivenessWatch> liveness = Optional.empty();
  private Optional<InitialSwarm> forming = Optional.empty();
  private final ServiceNames services;
  private List<Condition> aboutServices = List.of();
  private boolean broken;

  private ScenarioRunner(Scenario given, RunOptions options, Consumer<StoryLine> log) {
    this.scenario = ScenarioGenerator.concrete(given, options.seed().orElse(given.seed()));
    this.seed = scenario.seed();
    this.services = new ServiceNames(scenario.cluster());
    this.budget = new EventBudget(scenario.limits());
    for (Expectations.NamedCheck check : scenario.expect().checks()) {
      enter(check.name(), check.line());
    }
    if (named.isEmpty()) {
      Checks.names().forEach(name -> enter(name, 0));
    }
    List<Checks.Kind> custom = options.customChecks();
    for (Checks.Kind kind : custom) {
      if (!named.containsKey(kind.name())) {
        enter(kind.name(), 0);
      }
    }
    this.stage =
        new WorldStage(
            scenario,
            scenario.cluster().nodes(),
            options,
            log,
            options.explainRecorder().isPresent() || hasExplainStep(scenario),
            new Checks(named.keySet(), custom, this::onViolation),
            new BreachDesk());
    this.world = stage.world();
    this.endsNanos = Math.min(scenario.endsNanos(), options.untilNanos().orElse(Long.MAX_VALUE));
    this.reroll = options.reroll();
    this.history = new HistoryWatch(world, stage.observers(), ledger, scenario);
    this.counts = options.marks() || !scenario.expect().sometimes().isEmpty();
    this.lastExpectationNanos =
        Math.max(
            scenario.expect().lastNanos(),
            scenario.workload().stream().mapToLong(ClientsPlan::toNanos).max().orElse(0));
  }

  private void enter(String check, int line) {
    named.put(check, ledger.enterNamed(check, RunResult.title(check), line));
  }

  /** Returns a scenario reader that validates check names, docker commands and their flags. */
  public static ScenarioReader reader() {
    return new ScenarioReader(Checks.names(), ScenarioRunner::validateCommand)
        .withSwarmFiles(SwarmFile::parse);
  }

  /** Validates a docker command line and returns the error, if any. */
  private static Optional<String> validateCommand(String line) {
    try {
      return DockerCli.validate(DockerCommandLine.parse(line));
    } catch (IllegalArgumentException e) {
      return Optional.of(e.getMessage());
    }
  }

  /**
   * Runs a scenario.
   *
   * @param log receives log lines as they occur
   */
  public static RunResult run(Scenario scenario, RunOptions options, Consumer<StoryLine> log) {
    ScenarioRunner run = open(scenario, options, log);
    while (run.step()) {
      // Events schedule their successors.
    }
    return run.end();
  }

  /**
   * Opens a run that the caller advances with {@link #step}.
   *
   * @param log receives log lines as they occur
   */
  public static ScenarioRunner open(
      Scenario scenario, RunOptions options, Consumer<StoryLine> log) {
    var runner = new ScenarioRunner(scenario, options, log);
    runner.begin();
    return runner;
  }

  private static boolean hasExplainStep(Scenario scenario) {
    return scenario.steps().stream().anyMatch(step -> step.action() instanceof Action.Explain);
  }

  /** Powers on the machines; completes when the swarm is ready. */
  private CompletableFuture<Void> boot() {
    Optional<SwarmFile> imported = SwarmFile.of(scenario);
    if (imported.isPresent()) {
      return ImportedSwarm.start(world, stage.observers(), imported.get());
    }
    List<NodePlan> nodes = scenario.cluster().nodes();
    world.boot();
    if (scenario.cluster().managers().count() > 0) {
      forming = Optional.of(new InitialSwarm(world, scenario.settings(), nodes));
    }
    return forming.map(InitialSwarm::form).orElseGet(() -> CompletableFuture.completedFuture(null));
  }

  private void begin() {
    CompletableFuture<Void> formed = boot();
    CompletableFuture<?> unused =
        formed.whenComplete(
            (done, failure) -> {
              marks.formed();
              forming = Optional.empty();
              if (failure != null
                  && failure.getCause() instanceof SwarmFormationException unformed) {
                giveUp("cluster", unformed.getMessage());
              } else if (failure != null) {
                world.fail(failure);
              }
            });
    steps =
        new StepRunner(
            world,
            stage.observers(),
            ledger,
            stage.explanations(),
            new ScenarioWorkspace(scenario.files(), stage.observers()::fileRead));
    steps.schedule(scenario.steps());
    scenario
        .liveness()
        .ifPresent(
            plan -> {
              var core = new LivenessCore(scenario.settings().raft().quorumRule());
              stage.observers().add(core);
              liveness = Optional.of(new LivenessWatch(world, ledger, steps, plan, core));
              liveness.get().schedule();
            });
    if (counts) {
      stage.observers().add(marks);
    }
    expectations = new ExpectationWatch(world.queue(), stage.facts(), ledger, endsNanos);
    expectations.watch(scenario.expect());
    expectations.watch(scenario.expect().sometimes(), marks::marked);
    watchServiceNames();
    history.schedule();
    reroll.ifPresent(
        other -> world.queue().at(other.atNanos(), () -> world.streams().reroll(other.salt())));
  }

  /**
   * The id of a step with {@code when} stands for the start of its wait, which is easily misread.
   */
  private void findExpectationsBeforeTheirStep() {
    Set<Long> times =
        Stream.concat(
                scenario.expect().at().stream().map(Expectations.Moment::timeNanos),
                scenario.expect().eventually().stream().map(Expectations.Eventually::afterNanos))
            .collect(Collectors.toSet());
    for (Step step : scenario.steps()) {
      if (step.when().isPresent() && step.id().isPresent() && times.contains(step.atNanos())) {
        world
            .faults()
            .ongoing()
            .find(
                RunResult.NOT_CHECKED
                    + "the time after step \"%s\": an expectation counts from the start of its wait, not from when it runs"
                        .formatted(step.id().get()));
      }
    }
  }

  private void watchServiceNames() {
    Expectations expect = scenario.expect();
    aboutServices =
        Stream.of(
                expect.always().stream().map(Expectations.During::that),
                expect.never().stream().map(Expectations.During::that),
                expect.at().stream().map(Expectations.Moment::that),
                expect.eventually().stream().map(Expectations.Eventually::that))
            .flatMap(conditions -> conditions)
            .filter(that -> !that.services().isEmpty())
            .toList();
    if (!aboutServices.isEmpty()) {
      stage.observers().add(services);
    }
  }

  /**
   * Schedules a further step.
   *
   * @param step a step with an id and a time in the future
   * @param files the files that its docker command can read
   */
  public void add(Step step, Workspace files) {
    added.add(new StepRunner(world, stage.observers(), ledger, stage.explanations(), files));
    added.getLast().schedule(List.of(step));
  }

  /** Returns the simulated world. */
  public SimWorld simWorld() {
    return world;
  }

  /**
   * Returns the world under its former type.
   *
   * @deprecated use {@link #simWorld}
   */
  @Deprecated
  public World world() {
    return (World) world;
  }

  /** Returns the time of the next event, in virtual nanoseconds; empty if the run is over. */
  public OptionalLong nextNanos() {
    return over() ? OptionalLong.empty() : OptionalLong.of(world.queue().nextNanos());
  }

  private boolean over() {
    return broken || settled() || world.queue().nextNanos() > endsNanos;
  }

  /**
   * Returns whether the run can end early: liveness is decided and no expectation or workload
   * remains.
   */
  private boolean settled() {
    return liveness.isPresent()
        && liveness.get().decided()
        && world.nowNanos() >= lastExpectationNanos;
  }

  /**
   * Executes the next event.
   *
   * @return false if the run is over
   */
  public boolean step() {
    if (over()) {
      return false;
    }
    world.queue().step();
    world.throwFailure();
    if (world.queue().nextNanos() > world.nowNanos()) {
      expectations.evaluate();
    }
    if (budget.isExceeded(world.nowNanos(), world.queue().executed())) {
      giveUp(
          "limits", String.format(Locale.ROOT, "more than %d events", scenario.limits().events()));
    }
    return true;
  }

  /** Ends the run at the current time and returns its result. Later checks get no verdict. */
  public RunResult end() {
    world.changed();
    logUnformedSwarm();
    steps.close();
    close();
    return new RunResult(
        scenario.name(),
        seed,
        held(),
        world.trace().hash(),
        world.nowNanos(),
        world.queue().executed(),
        ledger.results(),
        world.faults().ongoing().findings(),
        marks.counts());
  }

  /** Logs that nodes are still joining. The verdict stays, since faults may keep a node out. */
  private void logUnformedSwarm() {
    if (forming.isPresent() && !broken && !stoppedEarly()) {
      stage
          .observers()
          .log(StoryLine.Kind.NODE, "", forming.get().timedOut(world.nowNanos()).getMessage());
    }
  }

  /** Fails and ends a run that cannot continue. */
  private void giveUp(String check, String reason) {
    broken = true;
    ledger.decide(ledger.enter(check, 0), Outcome.BROKEN, world.nowNanos(), reason);
  }

  /** Ends the run on a violated invariant, since later events would prove nothing. */
  private void onViolation(Violation violation) {
    broken = true;
    ledger.decide(
        named.get(violation.check()), Outcome.BROKEN, violation.timeNanos(), violation.text());
    stage
        .observers()
        .log(
            new StoryLine(
                violation.timeNanos(),
                StoryLine.Kind.CHECK,
                "",
                violation.check() + " is broken: " + violation.text()));
  }

  private void close() {
    for (int number : named.values()) {
      ledger.decide(number, Outcome.HELD, world.nowNanos(), "");
    }
    if (!broken && !stoppedEarly()) {
      steps.excuseUnfinished();
      added.forEach(StepRunner::excuseUnfinished);
      aboutServices.stream()
          .flatMap(that -> services.missingIn(that).stream())
          .distinct()
          .forEach(missing -> world.faults().ongoing().find(RunResult.NOT_CHECKED + missing));
      findExpectationsBeforeTheirStep();
    }
    if (!broken) {
      for (int number = 0; number < ledger.size(); number++) {
        if (!stoppedEarly()) {
          ledger.decide(
              number, Outcome.BROKEN, world.nowNanos(), "still unfinished when the run ended");
        } else if (ledger.open(number)) {
          ledger.leaveOpen(number, "the run was stopped before that");
        }
      }
    }
    history.check(!broken);
  }

  /** Returns whether the options stop the run early. Undecided checks then do not fail it. */
  private boolean stoppedEarly() {
    return endsNanos < scenario.endsNanos();
  }

  /** Compares signatures; an older one may contain a password. */
  private static boolean same(Failure failure, String signature) {
    return Passwords.hide(failure.signature()).equals(Passwords.hide(signature));
  }

  private boolean held() {
    List<CheckResult> results = ledger.results();
    if (stoppedEarly() && results.stream().noneMatch(one -> one.outcome() == Outcome.BROKEN)) {
      return true;
    }
    return switch (scenario.verdict()) {
      case ExpectedVerdict.Holds() ->
          results.stream().allMatch(result -> result.outcome() == Outcome.HELD);
      case ExpectedVerdict.Breaks(var check) -> ledger.onlyBroken(check);
      case ExpectedVerdict.Fails(var signature) ->
          RunResult.failure(results, world.nowNanos())
              .filter(
                  failure ->
                      same(failure, signature) || same(failure.on(scenario.cluster()), signature))
              .isPresent();
    };
  }
}
