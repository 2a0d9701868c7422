package dev.swarmsim.simulator.runner.verdict;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.run.RunResult;
import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.run.steps.HistoryWatch;
import dev.swarmsim.simulator.run.steps.Ledger;
import dev.swarmsim.simulator.run.steps.StepVerdict;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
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
  /** The prefix of a warning about a job, probe or health check that was only assumed to pass. */
  static final String ASSUMED = "assumed: ";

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

  /** One check of the run. */
  public record Entry(CheckResult check, Kind kind) {
    public boolean passed() {
      return check.outcome() == Outcome.HELD;
    }

    /** Returns why the check has neither held nor failed. */
    public Optional<String> untested() {
      if (check.outcome() != Outcome.UNDECIDED) {
        return Optional.empty();
      }
      return Optional.of(
          check.detail().isEmpty() ? "a failure ended the run before that" : check.detail());
    }

    public boolean failed() {
      return check.outcome() == Outcome.BROKEN;
    }

    /** Returns "passed", "failed" or "untested". */
    public String word() {
      return switch (check.outcome()) {
        case HELD -> "passed";
        case BROKEN -> "failed";
        case UNDECIDED -> "untested";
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
      entries.add(new Entry(check, builtIn ? Kind.BUILT_IN : kind));
    }
    return new RunVerdict(result.held(), entries, result.findings(), switchedOff(scenario));
  }

  /** Returns the names of the checks that are the user's expectations. */
  static Set<String> expectedTitles(ScenarioSpec scenario) {
    Set<String> titles = seenTitles(scenario);
    scenario.expect().claims().forEach(claim -> titles.add(claim.title()));
    if (scenario.exercise().isPresent()) {
      titles.add(ExerciseVerdict.NOT_BY_WAITING);
      scenario.goals().forEach(goal -> titles.add(ExerciseVerdict.title(goal)));
    }
    scenario.liveness().ifPresent(_ -> titles.add(ExpectedVerdict.LIVENESS));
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

  /** Returns "passed", "failed" or "undecided". */
  public String word() {
    return word(held, entries.stream().map(Entry::check).toList());
  }

  /** Like {@link #word()}. */
  public static String word(RunResult result) {
    return word(result.held(), result.checks());
  }

  private static String word(boolean held, List<CheckResult> checks) {
    return held ? "passed" : isOpen(checks) ? "undecided" : "failed";
  }

  /** Returns whether a run has neither passed nor failed. */
  public static boolean isUndecided(RunResult result) {
    return !result.held() && isOpen(result.checks());
  }

  private static boolean isOpen(List<CheckResult> checks) {
    List<Outcome> outcomes = checks.stream().map(CheckResult::outcome).toList();
    return outcomes.contains(Outcome.UNDECIDED) && !outcomes.contains(Outcome.BROKEN);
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
    if (parts.isEmpty() || count(Kind.EXPECTATION, _ -> true) > 0) {
      parts.add(expectations());
    }
    if (count(Kind.STEP, Entry::failed) > 0) {
      parts.add(Prose.count(count(Kind.STEP, Entry::failed), "step") + " failed");
    }
    long skipped = count(Kind.STEP, entry -> entry.untested().isPresent());
    if (skipped > 0 && !failed) {
      parts.add(Prose.count(skipped, "step") + " did not run, or proved nothing");
    }
    long broken = count(Kind.BUILT_IN, Entry::failed);
    String builtIn =
        Prose.count(broken > 0 ? broken : count(Kind.BUILT_IN, Entry::passed), "built-in check")
            + (broken > 0 ? " failed" : " passed");
    parts.add(builtIn + (switchedOff == 0 ? "" : ", " + switchedOff + " switched off"));
    return String.join("; ", parts);
  }

  private String expectations() {
    long all = count(Kind.EXPECTATION, _ -> true);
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
   * Returns statements about this run without its details, so that a campaign can count equal
   * statements across runs.
   */
  public List<String> statements() {
    var statements = new ArrayList<String>();
    for (Entry entry : entries) {
      String name = entry.check().name();
      if (entry.kind() == Kind.EXPECTATION) {
        boolean weak =
            warnings.stream().anyMatch(one -> one.startsWith(Ledger.WARNING + name + ": "));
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
    if (warnings.stream()
        .anyMatch(warning -> !warning.startsWith(Ledger.WARNING) && !warning.startsWith(ASSUMED))) {
      statements.add("had a warning, such as a fault without an effect, or a step that never ran");
    }
    if (switchedOff > 0) {
      statements.add(Prose.count(switchedOff, "built-in check") + " switched off");
    }
    return statements.stream().distinct().toList();
  }
}
