package dev.swarmsim.simulator.cluster.steps;

import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.Passwords;
import dev.swarmsim.simulator.text.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Decides the check of one step, over all its repetitions.
 *
 * <p>{@code may-fail} excuses a missing target and a failed command, but not a wrong output. An
 * expectation that could not be evaluated becomes a finding.
 */
public final class StepVerdict {
  private final Infrastructure infrastructure;
  private final Ledger ledger;
  private final Step step;
  private final String name;
  private final int number;
  private final Consumer<String> problems;
  private int running;

  /**
   * @param problems receives each failure, and each expectation that is not checked
   */
  StepVerdict(Infrastructure infrastructure, Ledger ledger, Step step, Consumer<String> problems) {
    this.infrastructure = infrastructure;
    this.ledger = ledger;
    this.step = step;
    this.problems = problems;
    this.name = title(step);
    this.number = ledger.enter(name, step.line());
  }

  /** Returns the name of a step's check. */
  public static String title(Step step) {
    String action = Passwords.hide(step.action().toString());
    return step.when()
        .map(trigger -> "when %s: %s".formatted(trigger.that().text(), action))
        .orElseGet(() -> "at %s: %s".formatted(Durations.withDays(step.atNanos()), action));
  }

  boolean mayFail() {
    return step.mayFail();
  }

  /** Starts a repetition, which one of the next three methods ends. */
  void begin() {
    running++;
  }

  /** Ends a repetition whose expectations were evaluated. */
  void checked(Optional<String> mismatch) {
    running--;
    if (mismatch.isPresent()) {
      ledger.fail(number, infrastructure.nowNanos(), mismatch.get());
      problems.accept(mismatch.get());
    } else {
      hold(Passwords.hide(evidence()));
    }
  }

  /** Ends a repetition that had no target, or no output to check. */
  void failed(String why) {
    if (mayFail()) {
      running--;
      skip(why, expectsOutput(step));
    } else {
      checked(Optional.of(why));
    }
  }

  /**
   * Ends a repetition whose command failed as {@code may-fail} allows.
   *
   * @param unchecked whether an expectation was left out because of that
   */
  void excused(String why, boolean unchecked) {
    running--;
    skip(why, unchecked);
  }

  /** Records that the liveness phase kept the step from starting. */
  void frozen() {
    skip("skipped: the liveness phase had started", expectsOutput(step) || !mayFail());
  }

  /** Records that the step's condition never came true. */
  void untriggered() {
    skip("its condition never came true", expectsOutput(step));
  }

  /** Ends a complete run. An open check that is not excused here fails as unfinished. */
  void close() {
    boolean open = ledger.open(number);
    if (open ? mayFail() : running > 0) {
      skip("still unfinished when the run ended", expectsOutput(step));
    }
  }

  private void skip(String why, boolean unchecked) {
    hold(why);
    if (unchecked) {
      String reason = why.lines().findFirst().orElse("");
      infrastructure.addFinding(Ledger.NOT_CHECKED + name + ": " + reason);
      problems.accept(Ledger.NOT_CHECKED + reason);
    }
  }

  private void hold(String detail) {
    ledger.decide(number, CheckResult.Outcome.HELD, infrastructure.nowNanos(), detail);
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
      case Action.Command command ->
          command.expectsExit()
              ? command.refused().map(text -> "was refused").orElse("had its exit code")
              : output(command.shows(), command.lacks());
      case Action.Explain explain -> output(explain.shows(), List.of());
      case Action.Request request ->
          expectsOutput(step)
              ? output(request.shows(), request.lacks())
              : "every request was served";
      case Action.Resolve resolve -> output(resolve.shows(), resolve.lacks());
      default -> "";
    };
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
