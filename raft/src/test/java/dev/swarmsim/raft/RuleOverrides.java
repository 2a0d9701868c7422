package dev.swarmsim.raft;

import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The rules of a simulated group's members and hosts.
 *
 * @param planted whether a bug is planted
 * @param watched whether each step of a member is checked, and not only its outcome
 */
record RuleOverrides(
    boolean planted,
    boolean watched,
    Supplier<HostRules> hostRules,
    Function<SimMember, SafetyRules> safetyRules) {
  /** No planted bug. */
  static final RuleOverrides NONE =
      new RuleOverrides(false, true, HostRules::new, _ -> new SafetyRules());

  static RuleOverrides in(Function<SimMember, SafetyRules> safetyRules) {
    return new RuleOverrides(true, false, HostRules::new, safetyRules);
  }

  static RuleOverrides inHost(Supplier<HostRules> hostRules) {
    return new RuleOverrides(true, false, hostRules, _ -> new SafetyRules());
  }

  /** For bugs whose consequences random faults rarely reach. */
  RuleOverrides withStepsWatched() {
    return new RuleOverrides(planted, true, hostRules, safetyRules);
  }
}
