package dev.swarmsim.raft;

import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Which rules the members of a simulated group have, and their hosts.
 *
 * @param planted whether anything is wrong
 * @param watched whether each step of a member is looked at, not only what comes of it
 */
record RuleOverrides(
    boolean planted,
    boolean watched,
    Supplier<HostRules> hostRules,
    Function<SimMember, SafetyRules> safetyRules) {
  /** Nothing is wrong. */
  static final RuleOverrides NONE =
      new RuleOverrides(false, true, HostRules::new, member -> new SafetyRules());

  static RuleOverrides in(Function<SimMember, SafetyRules> safetyRules) {
    return new RuleOverrides(true, false, HostRules::new, safetyRules);
  }

  static RuleOverrides inHost(Supplier<HostRules> hostRules) {
    return new RuleOverrides(true, false, hostRules, member -> new SafetyRules());
  }

  /** For what random faults seldom make anything of. */
  RuleOverrides withStepsWatched() {
    return new RuleOverrides(planted, true, hostRules, safetyRules);
  }
}
