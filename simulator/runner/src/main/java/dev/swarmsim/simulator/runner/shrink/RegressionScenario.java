package dev.swarmsim.simulator.runner.shrink;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.steps.FailureText;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.Optional;

/** Turns a failing scenario into a regression test whose verdict expects the failure. */
final class RegressionScenario {
  private static final int MAX_DETAIL_LENGTH = 300;
  private static final int MAX_NAME_LENGTH = 63;
  private static final String SHRUNK = "-shrunk";

  private RegressionScenario() {}

  static ScenarioSpec of(CandidateTester.Reproduction shown) {
    Failure failure = shown.ran().failure().orElseThrow();
    Optional<String> check =
        named(failure.check(), shown.scenario()).filter(_ -> shown.ran().alone());
    Optional<String> why =
        shown
            .ran()
            .reason()
            .flatMap(reason -> reason.sentence(shown.scenario().orchestrator().words()));
    return shown
        .scenario()
        .but()
        .name(name(shown.scenario().name()))
        .about(about(failure) + why.map(sentence -> " " + sentence).orElse(""))
        .verdict(
            check
                .<ExpectedVerdict>map(ExpectedVerdict.Breaks::new)
                .orElseGet(() -> new ExpectedVerdict.Fails(FailureText.once(failure.signature()))))
        .build();
  }

  private static String name(String name) {
    return name.endsWith(SHRUNK) || name.length() + SHRUNK.length() > MAX_NAME_LENGTH
        ? name
        : name + SHRUNK;
  }

  /** Returns the name for {@code breaks:}, if the scenario checks nothing else. */
  private static Optional<String> named(String check, ScenarioSpec scenario) {
    List<String> checked =
        scenario.expect().checks().stream().map(Expectations.NamedCheck::name).toList();
    if (check.startsWith(ExpectedVerdict.HISTORY + " ")
        && scenario.expect().history().isPresent()) {
      return Optional.of(ExpectedVerdict.HISTORY);
    }
    return RunResult.invariant(check).filter(name -> checked.equals(List.of(name)));
  }

  /** Describes the failure in one line. */
  private static String about(Failure failure) {
    String seen = failure.text().replaceAll("\\s+", " ").strip();
    String cut =
        seen.length() > MAX_DETAIL_LENGTH ? seen.substring(0, MAX_DETAIL_LENGTH) + "..." : seen;
    return "Fails at %s: %s."
        .formatted(
            Durations.format(failure.timeNanos()),
            FailureText.once(failure.check() + (cut.isEmpty() ? "" : ": " + cut)));
  }
}
