package dev.swarmsim.server.sweep;

import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.server.observed.ObservedObject;
import java.util.List;
import java.util.Set;

/**
 * The end of one phase of a run.
 *
 * @param phaseNanos the time of the scenario's steps with which the phase began
 * @param deletedVolumes the volumes that were deleted in it
 * @param requests its writes, and the watches that delivered events in it
 * @param watches the watches that are open
 * @param writes the number of its accepted writes, including those that are not tried
 */
record Rest(
    long phaseNanos,
    List<ObservedObject> objects,
    Set<ObjectName> deletedVolumes,
    List<Request> requests,
    Set<ApiCall> watches,
    int writes) {
  /**
   * A request that can get a fault.
   *
   * @param versioned whether a write can conflict, or a watch can expire
   */
  record Request(ApiCall call, boolean versioned) {}
}
