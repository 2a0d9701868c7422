package dev.swarmsim.testkit.raft;

import com.google.protobuf.ByteString;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.machine.FaultEffect;
import dev.swarmsim.simulator.scenario.Fault;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The calls and faults of one run. Times count from the first election.
 *
 * @param calls sorted by time
 * @param faults sorted by time; they may overlap
 * @param operations sorted by time
 */
record GroupPlan(
    List<PlannedCall> calls, List<PlannedFault> faults, List<PlannedOperation> operations) {
  private static final int MAX_OPERATIONS = 4;
  private static final long MILLI = TimeUnit.MILLISECONDS.toNanos(1);
  private static final int LENGTH_MILLIS = 4000;
  private static final int MAX_FAULTS = 8;
  private static final int MIN_FAULT_MILLIS = 25;

  /** Faults last up to 25 ms times 2 to this power, and short ones are as frequent as long ones. */
  private static final int FAULT_DOUBLINGS = 6;

  /** About the time from a call to its result. */
  private static final int CALL_MILLIS = 6;

  private static final int MAX_LISTED = 30;

  /** A command or query. Its client makes it at that time, or when its previous call has ended. */
  record PlannedCall(long atNanos, int client, boolean query, ByteString body) {}

  record PlannedFault(long atNanos, Fault fault, long lengthNanos) {}

  /** An operation; one that is impossible at its time is skipped. */
  record PlannedOperation(long atNanos, GroupOperation kind) {
    /** The time of an operation that begins when the members first start. */
    static final long FOUNDING = -1;

    boolean duringFounding() {
      return atNanos == FOUNDING;
    }
  }

  /** Draws each kind from its own stream, so that adding a kind moves no other. */
  static List<PlannedOperation> randomOperations(Set<GroupOperation> kinds, RandomStreams streams) {
    var operations = new ArrayList<PlannedOperation>();
    for (GroupOperation kind : GroupOperation.values()) {
      if (!kinds.contains(kind) || kind == GroupOperation.SLOW_SNAPSHOTS) {
        continue;
      }
      RandomGenerator random = streams.stream("operations", kind.name());
      boolean once = kind == GroupOperation.EMPTY_DISK;
      if (once && random.nextInt(3) == 0) {
        operations.add(new PlannedOperation(PlannedOperation.FOUNDING, kind));
        continue;
      }
      for (int left = once ? 1 : 1 + random.nextInt(MAX_OPERATIONS); left > 0; left--) {
        operations.add(new PlannedOperation(random.nextInt(LENGTH_MILLIS) * MILLI, kind));
      }
    }
    operations.sort(Comparator.comparingLong(PlannedOperation::atNanos));
    return operations;
  }

  GroupPlan withCalls(List<PlannedCall> others) {
    return new GroupPlan(others, faults, operations);
  }

  GroupPlan withFaults(List<PlannedFault> others) {
    return new GroupPlan(calls, others, operations);
  }

  GroupPlan withOperations(List<PlannedOperation> others) {
    return new GroupPlan(calls, faults, others);
  }

  static List<PlannedFault> randomFaults(RandomGenerator random) {
    var faults = new ArrayList<PlannedFault>();
    for (int left = 1 + random.nextInt(MAX_FAULTS); left > 0; left--) {
      int least = MIN_FAULT_MILLIS << random.nextInt(FAULT_DOUBLINGS);
      faults.add(
          new PlannedFault(
              random.nextInt(LENGTH_MILLIS) * MILLI,
              GroupFaults.draw(random),
              random.nextInt(least, 2 * least) * MILLI));
    }
    faults.sort(Comparator.comparingLong(PlannedFault::atNanos));
    return faults;
  }

  static List<PlannedFault> inSequence(List<? extends TimedFault> given) {
    var faults = new ArrayList<PlannedFault>();
    long nanos = 0;
    for (TimedFault one : given) {
      if (one.pause().isNegative() || !one.length().isPositive()) {
        throw new IllegalArgumentException(
            "a fault needs a pause of 0 or more and a positive length: " + one);
      }
      nanos += one.pause().toNanos();
      faults.add(
          new PlannedFault(nanos, GroupFaults.require(one.action()), one.length().toNanos()));
      nanos += one.length().toNanos();
    }
    return faults;
  }

  /**
   * Draws sorted times for calls. A quarter are just before a fault, so that it interrupts them.
   */
  static long[] callTimes(int count, List<PlannedFault> faults, RandomGenerator random) {
    long lengthMillis = Math.max(LENGTH_MILLIS, endNanos(faults) / MILLI);
    long[] times = new long[count];
    for (int i = 0; i < count; i++) {
      times[i] =
          !faults.isEmpty() && random.nextInt(4) == 0
              ? Math.max(
                  0,
                  faults.get(random.nextInt(faults.size())).atNanos()
                      - random.nextInt(CALL_MILLIS) * MILLI)
              : random.nextLong(lengthMillis) * MILLI;
    }
    Arrays.sort(times);
    return times;
  }

  /** Returns when the last call is due and the last fault has ended. */
  long endNanos() {
    long lastNanos =
        Math.max(
            calls.isEmpty() ? 0 : calls.getLast().atNanos(),
            operations.isEmpty() ? 0 : operations.getLast().atNanos());
    return Math.max(endNanos(faults), lastNanos);
  }

  private static long endNanos(List<PlannedFault> faults) {
    return faults.stream()
        .mapToLong(fault -> fault.atNanos() + fault.lengthNanos())
        .max()
        .orElse(0);
  }

  /** Returns how many calls and faults there are, in words. */
  String size() {
    return FaultEffect.count(calls.size(), "call")
        + (operations.isEmpty() ? "" : ", " + FaultEffect.count(operations.size(), "operation"))
        + " and "
        + FaultEffect.count(faults.size(), "fault");
  }

  /** Lists all faults and the first calls in the order of time. */
  String timeline() {
    var lines = new TreeMap<Long, List<String>>();
    for (PlannedCall call : calls.subList(0, Math.min(MAX_LISTED, calls.size()))) {
      String line =
          "client %d %s %s"
              .formatted(
                  call.client() + 1,
                  call.query() ? "queries" : "submits",
                  GroupFinding.show(call.body()));
      lines.computeIfAbsent(call.atNanos(), _ -> new ArrayList<>()).add(line);
    }
    for (PlannedFault one : faults) {
      String length =
          one.fault().endsByItself() ? " for " + Durations.format(one.lengthNanos()) : "";
      lines.computeIfAbsent(one.atNanos(), _ -> new ArrayList<>()).add(one.fault() + length);
    }
    for (PlannedOperation one : operations) {
      lines.computeIfAbsent(one.atNanos(), _ -> new ArrayList<>()).add(one.kind().name());
    }
    var text = new StringBuilder();
    lines.forEach((time, same) -> {
      String when = time == PlannedOperation.FOUNDING ? "the founding" : Durations.format(time);
      same.forEach(line -> text.append("  at %s %s\n".formatted(when, line)));
    });
    return calls.size() > MAX_LISTED
        ? text + "  and %d more calls\n".formatted(calls.size() - MAX_LISTED)
        : text.toString();
  }
}
