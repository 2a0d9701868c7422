package dev.swarmsim.testkit;

import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.stage.StageCommands;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.run.steps.StepContext;
import dev.swarmsim.simulator.run.steps.StepRunner;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.testkit.CommandResult.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A fault or command in a stage's event queue, and the evidence of what it did. */
final class ScheduledStep {
  private final WorldStage stage;
  private final Step step;
  private final int number;
  private final Situations situations;
  private final Ledger ledger = new Ledger();
  private Optional<Injection> injection = Optional.empty();
  private Optional<CommandResult> result = Optional.empty();
  private boolean foundWritable;
  private boolean rejected;

  /**
   * Schedules a step.
   *
   * @param number see {@link CommandResult#number}
   * @param problems receives the step's check if it fails or is left untested
   */
  ScheduledStep(
      WorldStage stage,
      Step step,
      int number,
      Situations situations,
      Consumer<CheckResult> problems) {
    this.stage = stage;
    this.step = step;
    this.number = number;
    this.situations = situations;
    var runner =
        new StepRunner(
            new StepContext(stage.cluster(), stage.explainer(), WatchedClient::new), ledger);
    runner.onInjection(injected -> injection = Optional.of(injected));
    runner.schedule(List.of(step), (_, problem) -> problems.accept(problem));
  }

  Step step() {
    return step;
  }

  /** Returns whether its command has ended, or its fault has begun, or it found no target. */
  boolean isDone() {
    return !ledger.open(0);
  }

  /** Returns why a fault could not be injected, such as a target that matched no node. */
  Optional<String> skipReason() {
    if (injection.isPresent()) {
      return injection.filter(Injection::missed).map(one -> one.misses().getFirst().reason());
    }
    return isDone() && result.isEmpty()
        ? Optional.of(ledger.results().getFirst().detail())
        : Optional.empty();
  }

  /** Returns why the expectations of a step that has ended were not tested. */
  Optional<String> whyUntested() {
    return ledger.untested().stream().findFirst().map(one -> one.check().detail());
  }

  boolean hadEffect() {
    return injection.filter(one -> !one.effects().isEmpty()).isPresent()
        || result.filter(one -> one.outcome() == Outcome.ACKNOWLEDGED).isPresent();
  }

  /** Returns whether its command has failed although the cluster was writable when it began. */
  boolean failedWhileWritable() {
    return foundWritable && !hadEffect();
  }

  /** Returns the result of its command so far; the outcome is unknown while the command runs. */
  CommandResult result() {
    if (result.isPresent()) {
      return result.get();
    }
    return skipReason()
        .map(reason -> resultOf(Outcome.REFUSED, new CommandClient.Result(1, "", reason)))
        .orElseGet(() ->
            resultOf(
                Outcome.UNKNOWN,
                new CommandClient.Result(StageCommands.TIMED_OUT, "", "still running")));
  }

  private CommandResult resultOf(Outcome outcome, CommandClient.Result printed) {
    return new CommandResult(number, ((Action.Command) step.action()).command(), outcome, printed);
  }

  private final class WatchedClient implements CommandClient {
    private final CommandClient client;

    WatchedClient(String program) {
      client = stage.commands().client(program);
    }

    @Override
    public String name() {
      return client.name();
    }

    @Override
    public CompletableFuture<Result> run(String machine, String line) {
      return runWatching(machine, line, _ -> {});
    }

    @Override
    public CompletableFuture<Result> runWatching(
        String machine, String line, Consumer<Result> clients) {
      boolean writable = stage.facts().writable();
      CompletableFuture<Result> running =
          client.runJudging(
              machine,
              line,
              clients,
              new Findings() {
                @Override
                public void rejected() {
                  rejected = true;
                }
              });
      return running.thenApply(printed -> {
        Outcome outcome = CommandOutcomes.of(line, printed, rejected);
        result = Optional.of(resultOf(outcome, printed));
        foundWritable = writable;
        if (step.mayFail()) {
          situations.report(outcome.mark());
        }
        return printed;
      });
    }
  }
}
