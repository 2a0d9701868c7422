package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.time.EventQueue;
import dev.swarmsim.simulator.machine.Bootstrap;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.InfrastructureListener;
import dev.swarmsim.simulator.machine.check.CheckFailure;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.run.RunLogLine;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.UntestedCheck;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.stage.ClusterFormationException;
import dev.swarmsim.simulator.run.steps.FailureText;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.run.steps.StepContext;
import dev.swarmsim.simulator.run.steps.StepRunner;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Forms the cluster, runs the steps and decides the verdict. */
final class RunLoop {
  /** The checks that appear only when a run cannot continue. */
  static final List<String> OWN_CHECKS = List.of("cluster", "limits");

  private static final int MAX_ASSUMPTIONS = 5;

  private final ScenarioSpec scenario;
  private final WorldStage stage;
  private final StepContext context;
  private final Infrastructure infrastructure;
  private final long endsNanos;
  private final Ledger ledger = new Ledger();
  private final Map<String, Integer> named = new TreeMap<>();
  private final EventBudget budget;
  private final StepRunner steps;
  private final List<StepRunner> added = new ArrayList<>();

  private Bootstrap bootstrap;

  private boolean broken;

  /**
   * @param scenario without random choices
   * @param endsNanos when to stop at the earliest; it may be before the scenario's end
   */
  RunLoop(ScenarioSpec scenario, WorldStage stage, long endsNanos) {
    this.stage = stage;
    this.scenario = scenario;
    this.context = stage.commands().stepContext();
    this.infrastructure = stage.cluster().infrastructure();
    this.endsNanos = endsNanos;
    this.budget = new EventBudget(scenario.limits(), scenario.cluster().nodes().size());
    this.steps = runner(context);

    ledger.onFailure(stage.cluster().setup().events()::checkFailed);
    scenario.expect().checks().forEach(check -> enter(check.name(), check.line()));
    stage.cluster().checks().stream()
        .filter(check -> !named.containsKey(check))
        .forEach(check -> enter(check, 0));
    infrastructure.listen(
        new InfrastructureListener() {
          @Override
          public void checkFailed(CheckFailure failure) {
            onFailure(failure);
          }
        });
  }

  private StepRunner runner(StepContext own) {
    var runner = new StepRunner(own, ledger);
    runner.onSkip(Optional.of(this::skip));
    return runner;
  }

  private void enter(String check, int line) {
    named.put(check, ledger.enterNamed(check, RunResult.title(check), line));
  }

  Ledger ledger() {
    return ledger;
  }

  StepRunner steps() {
    return steps;
  }

  private void skip(Action.Skip skip) {
    long nanos = Math.min(skip.nanos(), endsNanos - infrastructure.nowNanos());
    context.log(RunLogLine.Kind.COMMAND, "", skip.toString());
    stage
        .cluster()
        .skipUntil(
            infrastructure.nowNanos() + nanos,
            skippedNanos -> {
              long playedSeconds = TimeUnit.NANOSECONDS.toSeconds(nanos - skippedNanos);
              context.log(
                  RunLogLine.Kind.COMMAND,
                  "",
                  "%s has ended; %s of it were played"
                      .formatted(skip, Durations.format(TimeUnit.SECONDS.toNanos(playedSeconds))));
            });
  }

  /** Returns whether a failure has ended the run. */
  boolean broken() {
    return broken;
  }

  /**
   * Boots the cluster and schedules the steps.
   *
   * @param formed called when forming has ended, also with an error
   */
  void begin(Runnable formed) {
    bootstrap = stage.cluster().bootstrap();
    var _ =
        bootstrap
            .formed()
            .whenComplete((_, failure) -> {
              formed.run();
              if (failure != null && failure.getCause() instanceof Bootstrap.Failed unformed) {
                giveUp(
                    "cluster",
                    ClusterFormationException.message(
                        scenario.orchestrator(), unformed.getMessage()));
              } else if (failure != null) {
                infrastructure.fail(failure);
              }
            });
    if (scenario.exercise().isPresent()) {
      // As on a page, on which the steps wait for the cluster. An answer needs that very run.
      steps.takeTurns();
      var _ = bootstrap.ready().thenRun(() -> steps.schedule(scenario.steps()));
      return;
    }
    if (scenario.servedNanos().isPresent()) {
      steps.takeTurns();
    }
    steps.schedule(scenario.steps());
  }

  /** Schedules a further step, whose command uses a client of its own. */
  void add(Step step, CommandClient client) {
    added.add(runner(new StepContext(stage.cluster(), stage.explainer(), _ -> client)));
    added.getLast().schedule(List.of(step));
  }

  /** Executes the next event. */
  void step() {
    EventQueue queue = infrastructure.queue();
    stage.step();

    if (budget.isExceeded(queue.nowNanos(), queue.executed())) {
      giveUp(
          "limits", String.format(Locale.ROOT, "more than %d events", scenario.limits().events()));
    } else if (budget.isStorm(queue.nowNanos(), queue.executed())) {
      giveUp(
          "limits",
          String.format(
              Locale.ROOT,
              "a storm of more than %d events within one virtual second; if the scenario is that"
                  + " busy, raise the key \"limits\", and otherwise report it as a bug",
              budget.maxEventsPerSecond()));
    }
  }

  /** Fails and ends a run that cannot continue. */
  private void giveUp(String check, String reason) {
    broken = true;
    ledger.decide(ledger.enter(check, 0), Outcome.BROKEN, infrastructure.nowNanos(), reason);
  }

  /** Ends the run on a violated invariant, since later events would prove nothing. */
  private void onFailure(CheckFailure failure) {
    broken = true;
    ledger.decide(named.get(failure.check()), Outcome.BROKEN, failure.timeNanos(), failure.text());
    stage
        .cluster()
        .setup()
        .events()
        .log(
            new RunLogLine(
                failure.timeNanos(),
                RunLogLine.Kind.CHECK,
                "",
                failure.check() + " is broken: " + failure.text()));
  }

  /**
   * Ends the run at the current time, and decides the open checks.
   *
   * @param review called unless a failure has ended the run, with whether it has reached its end
   */
  void close(Consumer<Boolean> review) {
    long now = infrastructure.nowNanos();
    infrastructure.changed();
    boolean complete = !broken && !stoppedEarly();
    if (complete && !bootstrap.formed().isDone()) {
      // The verdict stays, since faults may keep a node out.
      bootstrap
          .missingAfter(now)
          .ifPresent(missing ->
              context.log(
                  RunLogLine.Kind.NODE,
                  "",
                  ClusterFormationException.message(scenario.orchestrator(), missing)));
    }
    steps.close();
    named.values().forEach(number -> ledger.decide(number, Outcome.HELD, now, ""));
    if (complete) {
      steps.excuseUnfinished();
      added.forEach(StepRunner::excuseUnfinished);
    }
    if (!broken) {
      review.accept(complete);
    }
    Set<String> expected = complete ? Set.of() : RunVerdict.expectedTitles(scenario);
    for (int number = 0; !broken && number < ledger.size(); number++) {
      if (complete) {
        ledger.decide(number, Outcome.BROKEN, now, "still unfinished when the run ended");
      } else if (ledger.open(number)) {
        boolean allowed = !expected.contains(ledger.results().get(number).name());
        ledger.untested(
            number, now, UntestedCheck.Gap.OCCASION, "the run was stopped before that", allowed);
      }
    }
  }

  RunResult result(Marks marks) {
    ledger.untested().forEach(stage.cluster().setup().events()::checkUntested);
    return result(marks, held(marks));
  }

  private RunResult result(Marks marks, boolean held) {
    return new RunResult(
        scenario.name(),
        scenario.seed(),
        held,
        infrastructure.trace().hash(),
        infrastructure.nowNanos(),
        infrastructure.queue().executed(),
        ledger.results(),
        Stream.of(infrastructure.findings(), ledger.findings(), assumptions())
            .flatMap(List::stream)
            .toList(),
        marks.counts());
  }

  /** Returns the notes on what the expectations may rest on. */
  private List<String> assumptions() {
    if (RunVerdict.expectedTitles(scenario).isEmpty()) {
      return List.of();
    }
    var notes = new ArrayList<>(new TreeSet<>(stage.cluster().assumptions()));
    int more = notes.size() - MAX_ASSUMPTIONS;
    if (more > 1) {
      notes.subList(MAX_ASSUMPTIONS, notes.size()).clear();
      notes.add(more + " more; explain lists them for each workload");
    }
    return notes.stream().map(note -> RunVerdict.ASSUMED + note).toList();
  }

  /** Returns whether the options stop the run early. */
  private boolean stoppedEarly() {
    return endsNanos < scenario.endsNanos();
  }

  /** Compares signatures; an older one may contain a password, or repeat its condition. */
  private boolean fails(RunResult result, String signature) {
    return Stream.concat(result.failure().stream(), result.failure(scenario.cluster()).stream())
        .anyMatch(failure -> comparable(failure.signature()).equals(comparable(signature)));
  }

  private static String comparable(String signature) {
    return FailureText.once(Passwords.hide(signature));
  }

  private boolean held(Marks marks) {
    if (stoppedEarly() && !ledger.hasFailure()) {
      return ledger.passes();
    }
    return switch (scenario.verdict()) {
      case ExpectedVerdict.Holds() -> ledger.passes();
      case ExpectedVerdict.Breaks(var check) -> ledger.onlyBroken(check);
      case ExpectedVerdict.Fails(var signature) -> fails(result(marks, false), signature);
    };
  }

  /** Returns whether the cluster has formed. Call it after {@link #begin}. */
  boolean hasFormed() {
    return bootstrap.formed().isDone();
  }
}
