package dev.swarmsim.sweep;

import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ObjectEffect;
import dev.swarmsim.server.observed.ObservedObject;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The end of one phase of a run.
 *
 * @param phaseNanos the time of the scenario's steps with which the phase began
 * @param effects what has happened to objects in it
 * @param requests its writes and reads, and the watches that delivered events in it
 * @param sent its different writes, with the heartbeats that {@code requests} leaves out
 * @param routine how the program waits for work: its open watches, or else the reads that it
 *     repeats
 * @param writes the number of its accepted writes, including those that are not tried
 */
record Rest(
    long phaseNanos,
    List<ObservedObject> objects,
    Map<ObjectEffect, ObjectEffect.Count> effects,
    List<Request> requests,
    List<Request> sent,
    Set<ApiCall> routine,
    int writes) {
  static final Rest EMPTY = new Rest(0, List.of(), Map.of(), List.of(), List.of(), Set.of(), 0);

  /**
   * A request that can get a fault.
   *
   * @param versioned whether a write can conflict, a watch can expire, or a read can be stale
   */
  record Request(ApiCall call, boolean versioned) {}

  /** Returns whether the cluster has changed since an earlier reading. */
  boolean differsFrom(Rest earlier) {
    return !objects.equals(earlier.objects) || !effects.equals(earlier.effects);
  }
}
