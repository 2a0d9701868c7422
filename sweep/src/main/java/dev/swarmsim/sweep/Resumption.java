package dev.swarmsim.sweep;

import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The evidence that one start of a controller has taken up its work. Thread-safe. */
final class Resumption {
  private final SortedSet<ApiCall> missing = new TreeSet<>(Comparator.comparing(ApiCall::toString));
  private final Set<ObjectName> formerLeases;

  /** The leases that it has asked for, and not written. */
  private final SortedSet<ObjectName> awaitedLeases = new TreeSet<>();

  private final SortedSet<ObjectName> writtenLeases = new TreeSet<>();
  private boolean active;

  /**
   * @param routine the watches or reads with which it waits for work in the runs without faults
   * @param formerLeases the leases that its earlier starts have held
   */
  Resumption(Set<ApiCall> routine, Set<ObjectName> formerLeases) {
    this.missing.addAll(routine);
    this.formerLeases = Set.copyOf(formerLeases);
  }

  /** Notes the response to a request. */
  synchronized void responded(ApiCall call, int status) {
    ObjectName object = call.object();
    boolean succeeded = status < 300;
    if (!call.isLease()) {
      if (succeeded || status == 404) {
        missing.remove(call);
        active = true;
      }
    } else if (succeeded && call.isWrite()) {
      writtenLeases.add(object);
      awaitedLeases.remove(object);
    } else if (!writtenLeases.contains(object)) {
      awaitedLeases.add(object);
    }
  }

  synchronized List<ObjectName> writtenLeases() {
    return List.copyOf(writtenLeases);
  }

  /** Returns whether it has asked for a former lease, and not got it. */
  synchronized boolean awaitsLease() {
    return !Collections.disjoint(awaitedLeases, formerLeases);
  }

  /** Returns the leases that it has asked for and not got, also those of other programs. */
  synchronized List<String> awaitedLeases() {
    return awaitedLeases.stream().map(ObjectName::toString).toList();
  }

  /** Returns whether all requests of its routine have succeeded. */
  synchronized boolean hasRoutine() {
    return active && missing.isEmpty();
  }

  /** Returns what it has not done, while it awaits a lease or lacks its routine. */
  synchronized String shortfall() {
    if (awaitsLease()) {
      return "it did not get " + Prose.list(awaitedLeases());
    }
    return "it did not "
        + (missing.isEmpty()
            ? "read any object"
            : Prose.list(missing.stream().map(ApiCall::toString).toList()));
  }
}
