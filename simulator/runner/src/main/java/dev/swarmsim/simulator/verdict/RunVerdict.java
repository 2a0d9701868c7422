package dev.swarmsim.simulator.verdict;

import dev.swarmsim.simulator.cluster.steps.HistoryWatch;
import dev.swarmsim.simulator.cluster.steps.Ledger;
import dev.swarmsim.simulator.cluster.steps.StepVerdict;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What a run has tested, for all its reports. The expectations test the user's claim and the
 * built-in checks test swarmsim, so they are never added up.
 *
 * @param warnings the findings that limit what a pass proves
 * @param switchedOff how many built-in checks did not run
 */
public record RunVerdict(
    boolean held, List<Entry> entries, List<String> warnings, int switchedOff) {
  /** What a check tests. {@code toString} returns its name in JSON. */
  public enum Kind {
    EXPECTATION,
    /** A step that expects nothing, and only has to run. */
    STEP,
    BUILT_IN;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /**
   * One check of the run.
   *
   * @param untested why the check has tested nothing; it may still not fail the run
   */
  public record Entry(CheckResult check, Kind kind, Optional<String> untested) {
    public boolean passed() {
      return check.outcome() == Outcome.HELD && untested.isEmpty();
    }

    public boolean failed() {
      return check.outcome() == Outcome.BROKEN;
    }

    /** Returns "passed", "failed", "undecided" or "untested". */
    public String word() {
      return switch (check.outcome()) {
        case HELD -> passed() ? "passed" : "untested";
        case BROKEN -> "failed";
        case UNDECIDED -> "undecided";
      };
    }
  }

  public static RunVerdict of(ScenarioSpec scenario, RunResult result) {
    Set<String> expected = expectedTitles(scenario);
    expected.addAll(List.of(ReplayVerdict.OUTAGE, RemedyVerdict.TITLE));
    var entries = new ArrayList<Entry>();
    for (CheckResult check : result.checks()) {
      Kind kind = expected.contains(check.name()) ? Kind.EXPECTATION : Kind.STEP;
      boolean builtIn =
          RunResult.invariant(check.name()).isPresent()
              || RunLoop.OWN_CHECKS.contains(check.name());
      entries.add(new Entry(check, builtIn ? Kind.BUILT_IN : kind, untested(check, result)));
    }
    List<String> warnings =
        result.findings().stream()
            .filter(finding -> !finding.startsWith(Ledger.NOT_CHECKED))
            .toList();
    return new RunVerdict(result.held(), entries, warnings, switchedOff(scenario));
  }

  /** Returns the names of the checks that are the user's expectations. */
  static Set<String> expectedTitles(ScenarioSpec scenario) {
    Set<String> titles = seenTitles(scenario);
    scenario.expect().claims().forEach(claim -> titles.add(claim.title()));
    if (scenario.exercise().isPresent()) {
      titles.add(ExerciseVerdict.NOT_BY_WAITING);
      scenario.exercise().get().goals().forEach(goal -> titles.add(ExerciseVerdict.title(goal)));
    }
    scenario.liveness().ifPresent(plan -> titles.add(ExpectedVerdict.LIVENESS));
    HistoryWatch.expected(scenario).map(HistoryWatch::title).ifPresent(titles::add);
    for (Step step : scenario.steps()) {
      if (StepVerdict.expectsOutput(step)
          || (step.action() instanceof Action.Request && !step.mayFail())) {
        titles.add(
            StepVerdict.title(step.doing(scenario.orchestrator().words().spelled(step.action()))));
      }
    }
    return titles;
  }

  /** Returns the names of the checks under {@code seen}. */
  public static Set<String> seenTitles(ScenarioSpec scenario) {
    var titles = new HashSet<String>();
    scenario.seen().forEach(effect -> titles.add(effect.title()));
    scenario.seenEvents().forEach(event -> titles.add(event.title()));
    return titles;
  }

  private static int switchedOff(ScenarioSpec scenario) {
    List<String> named =
        scenario.expect().checks().stream().map(Expectations.NamedCheck::name).toList();
    return named.isEmpty()
        ? 0
        : (int)
            Orchestrators.plugin(scenario.orchestrator()).checks().stream()
                .filter(check -> !named.contains(check.name()))
                .count();
  }

  private static Optional<String> untested(CheckResult check, RunResult result) {
    return switch (check.outcome()) {
      case BROKEN -> Optional.empty();
      case UNDECIDED ->
          Optional.of(
              check.detail().isEmpty() ? "a failure ended the run before that" : check.detail());
      case HELD -> Ledger.noted(Ledger.NOT_CHECKED, check.name(), result.findings());
    };
  }

  /** Returns "passed", "failed" or "undecided". */
  public String word() {
    if (held) {
      return "passed";
    }
    boolean open = entries.stream().anyMatch(entry -> entry.check().outcome() == Outcome.UNDECIDED);
    return open && entries.stream().noneMatch(Entry::failed) ? "undecided" : "failed";
  }

  public long count(Kind kind, Predicate<Entry> which) {
    return entries.stream().filter(entry -> entry.kind() == kind).filter(which).count();
  }

  /** Returns a text such as "2 of 3 expectations held, 1 not tested; 20 built-in checks passed". */
  public String summary() {
    var parts = new ArrayList<String>();
    boolean failed = entries.stream().anyMatch(Entry::failed);
    if (held && failed) {
      parts.add("a check failed, as the scenario expects");
    } else if (!held
        && entries.stream().allMatch(entry -> entry.check().outcome() == Outcome.HELD)) {
      parts.add("no check failed, but the scenario expects one to (verdict:)");
    }
    if (parts.isEmpty() || count(Kind.EXPECTATION, any -> true) > 0) {
      parts.add(expectations());
    }
    if (count(Kind.STEP, Entry::failed) > 0) {
      parts.add(Prose.count(count(Kind.STEP, Entry::failed), "step") + " failed");
    }
    long broken = count(Kind.BUILT_IN, Entry::failed);
    String builtIn =
        Prose.count(broken > 0 ? broken : count(Kind.BUILT_IN, Entry::passed), "built-in check")
            + (broken > 0 ? " failed" : " passed");
    parts.add(builtIn + (switchedOff == 0 ? "" : ", " + switchedOff + " switched off"));
    return String.join("; ", parts);
  }

  private String expectations() {
    long all = count(Kind.EXPECTATION, any -> true);
    if (all == 0) {
      return "it has no expectations";
    }
    long passed = count(Kind.EXPECTATION, Entry::passed);
    long failed = count(Kind.EXPECTATION, Entry::failed);
    long untested = all - passed - failed;
    return "%s of %s %s%s"
        .formatted(
            failed > 0 ? failed : passed,
            Prose.count(all, "expectation"),
            failed > 0 ? "failed" : "held",
            untested == 0 ? "" : ", " + untested + " not tested");
  }

  /**
   * Returns statements about this run without its particulars, so that a campaign can count them.
   */
  public List<String> statements() {
    var statements = new ArrayList<String>();
    for (Entry entry : entries) {
      String name = entry.check().name();
      if (entry.kind() == Kind.EXPECTATION) {
        boolean weak = Ledger.noted(Ledger.WARNING, name, warnings).isPresent();
        statements.add(
            name
                + ": "
                + entry.word()
                + (weak ? " at its start, but was false later; use settles" : ""));
      }
    }
    if (statements.isEmpty()) {
      statements.add("there are no expectations, so only swarmsim's built-in checks were tested");
    }
    if (warnings.stream().anyMatch(warning -> !warning.startsWith(Ledger.WARNING))) {
      statements.add("had a warning, such as a fault without an effect, or a step that never ran");
    }
    if (switchedOff > 0) {
      statements.add(Prose.count(switchedOff, "built-in check") + " switched off");
    }
    Ledger.noted(Ledger.WARNING, PassReview.EARLY_END, warnings)
        .ifPresent(why -> statements.add(PassReview.EARLY_END));
    return statements.stream().distinct().toList();
  }
}
