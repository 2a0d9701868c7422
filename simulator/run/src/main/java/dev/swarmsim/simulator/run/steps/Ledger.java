package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.run.UntestedCheck;
import dev.swarmsim.simulator.run.UntestedCheck.Gap;
import dev.swarmsim.simulator.scenario.expression.Condition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Results of a run's checks, in order of registration. */
public final class Ledger {
  /** Start of a finding about a pass that proves less than it seems to. */
  public static final String WARNING = "weak evidence: ";

  private final List<CheckResult> results = new ArrayList<>();
  private final Map<Integer, UntestedCheck> untested = new TreeMap<>();
  private final Set<String> findings = new LinkedHashSet<>();

  private final Map<Integer, String> named = new TreeMap<>();
  private final Map<Integer, Condition> conditions = new TreeMap<>();
  private boolean failed;
  private BiConsumer<CheckResult, Optional<Condition>> failures = (_, _) -> {};

  /** Sets the consumer of each check that fails, and of its condition if it has one. */
  public void onFailure(BiConsumer<CheckResult, Optional<Condition>> consumer) {
    failures = consumer;
  }

  /**
   * Registers an undecided check.
   *
   * @return its number, for {@link #decide}
   */
  public int enter(String name, int line) {
    results.add(new CheckResult(name, Outcome.UNDECIDED, Optional.empty(), "", line));
    return results.size() - 1;
  }

  /** Registers the check of a condition. */
  int enter(String name, int line, Condition condition) {
    conditions.put(results.size(), condition);
    return enter(name, line);
  }

  /**
   * Registers a check that a scenario's verdict can refer to.
   *
   * @param check its name
   * @param title the title of its result
   */
  public int enterNamed(String check, String title, int line) {
    int number = enter(title, line);
    named.put(number, check);
    return number;
  }

  /** Returns whether the named check, if registered, has failed and no other has. */
  public boolean onlyBroken(String check) {
    for (int number = 0; number < results.size(); number++) {
      boolean broken = results.get(number).outcome() == Outcome.BROKEN;
      if (broken != check.equals(named.get(number))) {
        return false;
      }
    }
    return true;
  }

  /** Decides a check. Later decisions are ignored. */
  public void decide(int number, Outcome outcome, long timeNanos, String detail) {
    if (open(number)) {
      set(number, outcome, timeNanos, detail);
    }
  }

  /**
   * Fails a check, even one that has held so far, as a repeated step may. The first failure stays.
   */
  public void fail(int number, long timeNanos, String detail) {
    if (results.get(number).outcome() != Outcome.BROKEN) {
      set(number, Outcome.BROKEN, timeNanos, detail);
    }
  }

  /** Passes a check that has not failed, also if an earlier repetition of it was untested. */
  void hold(int number, long timeNanos, String detail) {
    if (results.get(number).outcome() == Outcome.UNDECIDED) {
      set(number, Outcome.HELD, timeNanos, detail);
    }
  }

  /**
   * Records that a check has tested nothing, even if it has seemed to hold. A failure stays.
   *
   * @param allowed whether the run may pass in spite of that
   */
  public void untested(int number, long timeNanos, Gap gap, String why, boolean allowed) {
    if (results.get(number).outcome() != Outcome.BROKEN) {
      set(number, Outcome.UNDECIDED, timeNanos, why);
      untested.put(number, new UntestedCheck(results.get(number), gap, allowed));
    }
  }

  public boolean hasFailure() {
    return failed;
  }

  public List<UntestedCheck> untested() {
    return List.copyOf(untested.values());
  }

  /** Returns whether each check has held, or may be untested. This is the rule for a pass. */
  public boolean passes() {
    long held = results.stream().filter(check -> check.outcome() == Outcome.HELD).count();
    return held + untested.values().stream().filter(UntestedCheck::allowed).count() == size();
  }

  private void set(int number, Outcome outcome, long timeNanos, String detail) {
    CheckResult old = results.get(number);
    untested.remove(number);
    results.set(
        number, new CheckResult(old.name(), outcome, Optional.of(timeNanos), detail, old.line()));
    if (outcome == Outcome.BROKEN) {
      failed = true;
      failures.accept(results.get(number), Optional.ofNullable(conditions.get(number)));
    }
  }

  /** Warns that the pass of a check proves less than it seems to. */
  public void warn(int number, String why) {
    warn(results.get(number).name(), why);
  }

  public void warn(String subject, String why) {
    findings.add(WARNING + subject + ": " + why);
  }

  public List<String> findings() {
    return List.copyOf(findings);
  }

  /** Records why a check remains undecided. */
  public void leaveOpen(int number, String why) {
    CheckResult open = results.get(number);
    results.set(
        number,
        new CheckResult(open.name(), Outcome.UNDECIDED, open.timeNanos(), why, open.line()));
  }

  /** Returns whether a check has no result yet. An undecided one with a time has its result. */
  public boolean open(int number) {
    return results.get(number).timeNanos().isEmpty();
  }

  public int size() {
    return results.size();
  }

  public List<CheckResult> results() {
    return List.copyOf(results);
  }
}
