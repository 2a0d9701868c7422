package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.Injection;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.UntestedCheck;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.FaultCatalogue;
import dev.swarmsim.simulator.scenario.FaultKind;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides the check of one step, over all its repetitions.
 *
 * <p>{@code may-fail} excuses a missing target and a failed command, but not a wrong output. A step
 * is untested if none of its repetitions ran, or none had an output for its expectations.
 */
public final class StepVerdict {
  private static final String UNFINISHED = "still unfinished when the run ended";

  private final Infrastructure infrastructure;
  private final Ledger ledger;
  private final Step step;
  private final boolean mayBeUntested;
  private final int number;
  private final Consumer<CheckResult> problems;
  private final List<Injection> injections = new ArrayList<>();
  private int running;
  private boolean tested;
  private boolean happened;
  private String whyNot = "the run ended before it";

  /**
   * @param problems receives the check each time that it fails or is left untested
   */
  StepVerdict(
      Infrastructure infrastructure,
      Ledger ledger,
      Step step,
      boolean mayBeUntested,
      Consumer<CheckResult> problems) {
    this.infrastructure = infrastructure;
    this.ledger = ledger;
    this.step = step;
    this.mayBeUntested = mayBeUntested;
    this.problems = problems;
    this.number = ledger.enter(title(step), step.line());
  }

  /** Returns the name of a step's check. */
  public static String title(Step step) {
    String action = Passwords.hide(step.action().toString());
    return step.when()
        .map(trigger -> "when %s: %s".formatted(trigger.that().text(), action))
        .orElseGet(() -> "at %s: %s".formatted(Durations.withDays(step.atNanos()), action));
  }

  /** Returns what to say about a step that has failed, or was left untested. */
  public static String describe(CheckResult problem) {
    return (problem.outcome() == CheckResult.Outcome.BROKEN ? "" : UntestedCheck.PREFIX)
        + problem.detail();
  }

  boolean mayFail() {
    return step.mayFail();
  }

  /** Returns why no repetition has done what the step says; empty if one has. */
  Optional<String> whyNotSucceeded() {
    boolean hadEffect = injections.stream().anyMatch(one -> !one.effects().isEmpty());
    return happened || hadEffect ? Optional.empty() : Optional.of(whyNot);
  }

  /** Returns whether it has put a fault in place, even one that nothing has met. */
  boolean hasApplied() {
    // A fault that waits for a crash point happens only there.
    return !FaultCatalogue.has(step.action(), FaultKind.Trait.DEFERRED)
        && injections.stream().anyMatch(one -> !one.missed());
  }

  boolean isRunning() {
    return running > 0;
  }

  /** Starts a repetition, which one of the next five methods ends. */
  void begin() {
    running++;
    whyNot = UNFINISHED;
  }

  /** Ends a repetition whose expectations were evaluated. */
  void checked(Optional<String> mismatch) {
    running--;
    happened = true;
    if (mismatch.isPresent()) {
      ledger.fail(number, infrastructure.nowNanos(), mismatch.get());
      report(CheckResult.Outcome.BROKEN, mismatch.get());
    } else {
      hold(Passwords.hide(evidence()));
    }
  }

  /** Ends a repetition of a fault, which may have its effect later. Without one it only warns. */
  void injected(Injection injection) {
    running--;
    injections.add(injection);
    whyNot = injection.missed() ? injection.misses().getFirst().reason() : "it had no effect";
    hold("");
  }

  /** Ends a repetition that has succeeded, but had no output for its expectations. */
  void inVain(String why) {
    happened = true;
    excused(why, true);
  }

  /** Ends a repetition that had no target, or no output to check. */
  void failed(String why) {
    if (mayFail()) {
      excused(why, expectsOutput(step));
    } else {
      checked(Optional.of(why));
    }
  }

  /**
   * Ends a repetition that has failed as {@code may-fail} allows.
   *
   * @param untested whether an expectation was left out because of that
   */
  void excused(String why, boolean untested) {
    running--;
    leaveOut(why, untested);
  }

  private void leaveOut(String why, boolean untested) {
    whyNot = why.lines().findFirst().orElse("");
    if (!untested) {
      hold(why);
    } else if (!tested) {
      ledger.untested(
          number, infrastructure.nowNanos(), UntestedCheck.Gap.OCCASION, whyNot, mayBeUntested);
      report(CheckResult.Outcome.UNDECIDED, whyNot);
    }
  }

  /** Records why the step has not started. */
  void skipped(String why) {
    leaveOut(why, expectsOutput(step) || !mayFail());
  }

  /** Ends a complete run. An open check that is not excused here fails as unfinished. */
  void close() {
    if (ledger.open(number) && mayFail()) {
      leaveOut(UNFINISHED, expectsOutput(step));
    }
  }

  private void hold(String detail) {
    tested = true;
    ledger.hold(number, infrastructure.nowNanos(), detail);
  }

  private void report(CheckResult.Outcome outcome, String detail) {
    problems.accept(
        new CheckResult(
            title(step), outcome, Optional.of(infrastructure.nowNanos()), detail, step.line()));
  }

  /** Returns whether a step states what it must print, or how it must end. */
  public static boolean expectsOutput(Step step) {
    return switch (step.action()) {
      case Action.Command command -> any(command.shows(), command.lacks()) || command.expectsExit();
      case Action.Explain explain -> !explain.shows().isEmpty();
      case Action.Request request -> any(request.shows(), request.lacks());
      case Action.Resolve resolve -> any(resolve.shows(), resolve.lacks());
      case Action.Shuffle shuffle -> false;
      case Action.Skip skip -> false;
      case Fault fault -> false;
    };
  }

  private String evidence() {
    return switch (step.action()) {
      case Action.Command command -> evidence(command);
      case Action.Explain explain -> output(explain.shows(), List.of());
      case Action.Request request ->
          expectsOutput(step)
              ? output(request.shows(), request.lacks())
              : "every request was served";
      case Action.Resolve resolve -> output(resolve.shows(), resolve.lacks());
      default -> "";
    };
  }

  private static String evidence(Action.Command command) {
    String output = output(command.shows(), command.lacks());
    if (command.refused().isPresent()) {
      return "was refused";
    } else if (command.exit().isEmpty()) {
      return output;
    }
    return output.isEmpty() ? "had its exit code" : "had its exit code, and " + output;
  }

  private static String output(List<String> shows, List<String> lacks) {
    var parts = new ArrayList<String>();
    if (!shows.isEmpty()) {
      parts.add("showed \"" + String.join("\", \"", shows) + "\"");
    }
    if (!lacks.isEmpty()) {
      parts.add("lacked \"" + String.join("\", \"", lacks) + "\"");
    }
    return String.join(", and ", parts);
  }

  private static boolean any(List<String> shows, List<String> lacks) {
    return !shows.isEmpty() || !lacks.isEmpty();
  }
}
