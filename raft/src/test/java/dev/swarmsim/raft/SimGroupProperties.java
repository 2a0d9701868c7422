package dev.swarmsim.raft;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.ShrinkingMode;

/** Groups without a planted bug pass all checks under any faults. */
class SimGroupProperties {
  @Property(tries = 25, shrinking = ShrinkingMode.OFF, seed = "20260101")
  void groupStaysSafeAndRecoversUnderMessageLoss(@ForAll long seed) {
    new SimGroup(seed, Profile.faults(), RuleOverrides.NONE).run();
  }

  @Property(tries = 25, shrinking = ShrinkingMode.OFF, seed = "20260101")
  void groupStaysSafeUnderMembershipChanges(@ForAll long seed) {
    new SimGroup(seed, Profile.churn(), RuleOverrides.NONE).run();
  }

  @Property(tries = 15, shrinking = ShrinkingMode.OFF, seed = "20260101")
  void leasesHoldWithinTheStatedDrift(@ForAll long seed) {
    new SimGroup(seed, Profile.lease(), RuleOverrides.NONE).run();
  }

  @Property(tries = 25, shrinking = ShrinkingMode.OFF, seed = "20260101")
  void groupStaysSafeUnderFrequentLeaderChanges(@ForAll long seed) {
    new SimGroup(seed, Profile.haste(), RuleOverrides.NONE).run();
  }

  @Property(tries = 15, shrinking = ShrinkingMode.OFF, seed = "20260101")
  void groupStaysSafeUnderFrequentSnapshots(@ForAll long seed) {
    new SimGroup(seed, Profile.snapshots(), RuleOverrides.NONE).run();
  }

  @Property(tries = 25, shrinking = ShrinkingMode.OFF, seed = "20260101")
  void groupStaysSafeWithBatchedAppends(@ForAll long seed) {
    new SimGroup(seed, Profile.gathering(), RuleOverrides.NONE).run();
  }

  @Property(tries = 15, shrinking = ShrinkingMode.OFF, seed = "20260101")
  void lateRepliesCauseNoStaleRead(@ForAll long seed) {
    new SimGroup(seed, Profile.lateReads(), RuleOverrides.NONE).run();
  }

  @Property(tries = 15, shrinking = ShrinkingMode.OFF, seed = "20260101")
  void transfersCauseNoStaleRead(@ForAll long seed) {
    new SimGroup(seed, Profile.transferReads(), RuleOverrides.NONE).run();
  }

  @Property(tries = 15, shrinking = ShrinkingMode.OFF, seed = "20260101")
  void transfersCauseNoStaleLeaseRead(@ForAll long seed) {
    new SimGroup(seed, Profile.leaseTransfers(), RuleOverrides.NONE).run();
  }

  @Property(tries = 15, shrinking = ShrinkingMode.OFF, seed = "20260101")
  void lateRepliesCauseNoStaleLeaseRead(@ForAll long seed) {
    new SimGroup(seed, Profile.lateLeases(), RuleOverrides.NONE).run();
  }

  @Property(tries = 15, shrinking = ShrinkingMode.OFF, seed = "20260101")
  void stalledLeadersServeNoStaleRead(@ForAll long seed) {
    new SimGroup(seed, Profile.stalledReads(), RuleOverrides.NONE).run();
  }
}
