package dev.swarmsim.testkit.raft;

import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClockFault;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.DiskFault;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.SiteFault;
import dev.swarmsim.simulator.scenario.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/** The faults that a group can have, and those from which random ones are drawn. */
final class GroupFaults {
  private static final Distribution DELAY = new Distribution.Exponential(20_000_000, 30_000_000);

  /** Less than leases allow for by default, even between a slow and a fast clock. */
  private static final long DRIFT_PPM = 40_000;

  /** Simple ones first, because jqwik shrinks towards the start. */
  static final List<Target> TARGETS =
      List.of(
          Target.Group.LEADER,
          Target.Group.ONE_FOLLOWER,
          Target.Group.MINORITY,
          Target.Group.MAJORITY,
          Target.Group.MANAGERS);

  static final List<Function<Target, Fault>> KINDS =
      List.of(
          NodeFault.Crash::new,
          NodeFault.Kill::new,
          NodeFault.Pause::new,
          target -> new LinkFault.Isolate(target, Action.Direction.BOTH),
          target -> new NodeFault.Crash(target, NodeFault.Losing.TORN),
          target -> new LinkFault.Isolate(target, Action.Direction.OUT),
          _ ->
              new LinkFault.Partition(
                  List.of(Target.Group.LEADER, Target.Group.FOLLOWERS), Action.Direction.BOTH),
          target -> new LinkFault.Reset(target, Optional.empty()),
          target -> new LinkFault.Delay(target, Optional.empty(), DELAY, Action.Direction.BOTH),
          DiskFault.Stall::new,
          target -> new DiskFault.DiskError(target, DiskFault.On.ANY, 1),
          target -> new ClockFault.Drift(target, DRIFT_PPM),
          target -> new ClockFault.Drift(target, -DRIFT_PPM));

  private GroupFaults() {}

  static Fault draw(RandomGenerator random) {
    return KINDS
        .get(random.nextInt(KINDS.size()))
        .apply(TARGETS.get(random.nextInt(TARGETS.size())));
  }

  /**
   * Returns the action as a fault of a group.
   *
   * @throws IllegalArgumentException if a group cannot have it
   */
  static Fault require(Action action) {
    if (action instanceof NodeFault.Replace
        || action instanceof DiskFault.Rot
        || action instanceof DiskFault.Misdirect) {
      throw new IllegalArgumentException(
          "\"%s\" destroys a member's log, which only GroupOperation.REPLACE_MEMBER and EMPTY_DISK may do"
              .formatted(action));
    }
    boolean ofSwarm =
        action instanceof ContainerFault
            || action instanceof SiteFault
            || action instanceof NodeFault.CrashAt
            || action instanceof NodeFault.Readdress
            || action instanceof NodeFault.TimeOut
            || action instanceof NodeFault.Shrink
            || action instanceof LinkFault.Garble;
    if (ofSwarm || !(action instanceof Fault fault)) {
      throw new IllegalArgumentException(
          "\"%s\" does not apply to a Raft group; use a fault of machines, links, disks or clocks"
              .formatted(action));
    }
    return fault;
  }
}
