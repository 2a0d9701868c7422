package dev.swarmsim.simulator.cluster.steps;

import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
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
  /** Start of a finding about an expectation that was not evaluated, or had nothing to examine. */
  public static final String NOT_CHECKED = "not checked: ";

  /** Start of a finding about a pass that proves less than it seems to. */
  public static final String WARNING = "weak evidence: ";

  private final List<CheckResult> results = new ArrayList<>();
  private final Set<String> findings = new LinkedHashSet<>();

  private final Map<Integer, String> named = new TreeMap<>();
  private final Map<Integer, Condition> conditions = new TreeMap<>();
  private BiConsumer<CheckResult, Optional<Condition>> failures = (check, condition) -> {};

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

  private void set(int number, Outcome outcome, long timeNanos, String detail) {
    CheckResult old = results.get(number);
    results.set(
        number, new CheckResult(old.name(), outcome, Optional.of(timeNanos), detail, old.line()));
    if (outcome == Outcome.BROKEN) {
      failures.accept(results.get(number), Optional.ofNullable(conditions.get(number)));
    }
  }

  /**
   * Adds a finding about a check.
   *
   * @param kind {@link #NOT_CHECKED} or {@link #WARNING}
   */
  public void note(String kind, int number, String why) {
    note(kind, results.get(number).name(), why);
  }

  public void note(String kind, String subject, String why) {
    findings.add(kind + subject + ": " + why);
  }

  /** Returns the reason that a {@link #note} among the findings of a run gives. */
  public static Optional<String> noted(String kind, String subject, List<String> findings) {
    String start = kind + subject + ": ";
    return findings.stream()
        .filter(one -> one.startsWith(start))
        .map(one -> one.substring(start.length()))
        .findFirst();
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
