package dev.swarmsim.simulator.machine;

import dev.swarmsim.simulator.machine.net.LinkSet;
import dev.swarmsim.simulator.scenario.ClusterFacts;
import dev.swarmsim.simulator.scenario.Fault;

/**
 * What runs on the machines, as far as power and faults need it. A scenario also needs the {@code
 * Cluster} of a plug-in.
 */
public interface MachineSoftware {
  /** Returns the part on one machine, which starts and stops its processes. */
  NodeSoftware node(String machine);

  /** Returns what resolves a scenario's targets, such as {@code leader}, to machines. */
  ClusterFacts targets();

  /** Like {@link #targets}, for a fault of one program, which may have a leader of its own. */
  default ClusterFacts targetsOf(String program) {
    return targets();
  }

  /** Called after machines, processes or links have changed, and at the end of a run. */
  void changed();

  /**
   * Applies a fault of things that only the software has: its containers, and the addresses by
   * which its nodes know each other.
   */
  default void inject(Fault fault, Injection injection, FaultHolds holds) {
    injection.miss(fault.toString(), fault + " does not apply to what these machines run");
  }

  /**
   * Returns whether one of the links carries traffic between containers, which is computed and not
   * sent.
   */
  default boolean connectsContainers(LinkSet links) {
    return false;
  }
}
