package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.run.CheckResult.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Results of a run's checks, in order of registration. */
final class Ledger {
  private final List<CheckResult> results = new ArrayList<>();

  private final Map<Integer, String> named = new TreeMap<>();

  /**
   * Registers an undecided check.
   *
   * @return its number, for {@link #decide}
   */
  int enter(String name, int line) {
    results.add(new CheckResult(name, Outcome.UNDECIDED, Optional.empty(), "", line));
    return results.size() - 1;
  }

  /**
   * Registers a check that a scenario's verdict can refer to.
   *
   * @param check its name
   * @param title the title of its result
   */
  int enterNamed(String check, String title, int line) {
    int number = enter(title, line);
    named.put(number, check);
    return number;
  }

  /** Returns whether the named check, if registered, has failed and no other has. */
  boolean onlyBroken(String check) {
    for (int number = 0; number < results.size(); number++) {
      boolean broken = results.get(number).outcome() == Outcome.BROKEN;
      if (broken != check.equals(named.get(number))) {
        return false;
      }
    }
    return true;
  }

  /** Decides a check. Later decisions are ignored. */
  void decide(int number, Outcome outcome, long timeNanos, String detail) {
    CheckResult open = results.get(number);
    if (open.outcome() == Outcome.UNDECIDED) {
      results.set(
          number,
          new CheckResult(open.name(), outcome, Optional.of(timeNanos), detail, open.line()));
    }
  }

  /**
   * Fails a check, even one that has held so far, as a repeated step may. The first failure stays.
   */
  void fail(int number, long timeNanos, String detail) {
    CheckResult old = results.get(number);
    if (old.outcome() != Outcome.BROKEN) {
      results.set(
          number,
          new CheckResult(old.name(), Outcome.BROKEN, Optional.of(timeNanos), detail, old.line()));
    }
  }

  /** Records why a check remains undecided. */
  void leaveOpen(int number, String why) {
    CheckResult open = results.get(number);
    results.set(
        number,
        new CheckResult(open.name(), Outcome.UNDECIDED, open.timeNanos(), why, open.line()));
  }

  boolean open(int number) {
    return results.get(number).outcome() == Outcome.UNDECIDED;
  }

  int size() {
    return results.size();
  }

  List<CheckResult> results() {
    return List.copyOf(results);
  }
}
