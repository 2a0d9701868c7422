package dev.swarmsim.sweep;

import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/** The trials for the requests that all runs without faults have in common, and for their rests. */
final class TrialPlan {
  private record Occurrence(Rest.Request request, int number) {}

  private final Baseline baseline;
  private final boolean severalManagers;
  private final List<SweepTrial> trials = new ArrayList<>();
  private final SortedSet<String> occasional = new TreeSet<>();
  private boolean acceptsStaleLists;

  /**
   * @param severalManagers whether the quorum can be lost, and another API server can be behind.
   *     The cache of a single server never goes back
   */
  TrialPlan(Baseline baseline, boolean severalManagers, Supervisor.Mode mode) {
    this.baseline = baseline;
    this.severalManagers = severalManagers;
    for (int phase = 0; phase < baseline.phases(); phase++) {
      addRequests(phase);
      if (mode == Supervisor.Mode.CONTROLLER) {
        trials.add(SweepTrial.atRest(SweepFault.RESTART, time(phase)));
      }
    }
    if (mode == Supervisor.Mode.CONTROLLER && severalManagers && acceptsStaleLists) {
      for (int phase = 0; phase < baseline.phases(); phase++) {
        addStaleRestarts(phase);
      }
    }
  }

  private void addRequests(int phase) {
    var candidates = new LinkedHashSet<Occurrence>();
    var runs = new ArrayList<Set<Occurrence>>();
    for (Rest rest : baseline.rests(phase)) {
      Set<Occurrence> all = occurrences(rest.requests());
      candidates.addAll(all);
      // A write that is only a heartbeat in this run may change its object in another.
      all.addAll(occurrences(rest.sent()));
      runs.add(all);
    }
    // Before any other write, the state is the same as after the previous one.
    boolean first = phase > 0;
    for (Occurrence one : candidates) {
      ApiCall call = one.request.call();
      if (!runs.stream().allMatch(run -> run.contains(one))) {
        occasional.add(call + (one.number > 1 ? " #" + one.number : ""));
        continue;
      }
      for (SweepFault fault : SweepFault.values()) {
        if (canHit(fault, one.request, first)) {
          trials.add(new SweepTrial(fault, call, time(phase), one.number));
        }
      }
      first &= !call.isWrite();
      acceptsStaleLists |= call.isRead() && one.request.versioned();
    }
  }

  private boolean canHit(SweepFault fault, Rest.Request request, boolean firstAfterStep) {
    ApiCall call = request.call();
    return switch (fault) {
      case KILL, LOSE_RESPONSE, LOSE_REQUEST -> call.isWrite();
      case KILL_BEFORE -> call.isWrite() && firstAfterStep;
      case CONFLICT -> call.isWrite() && request.versioned();
      case LOSE_QUORUM, NO_QUORUM -> call.isWrite() && severalManagers;
      case BREAK_WATCH, LAG_WATCH -> call.isWatch();
      case EXPIRE_WATCH -> call.isWatch() && request.versioned();
      case FAIL_READ -> call.isRead();
      case RESTART, RESTART_STALE -> false;
    };
  }

  /**
   * Stops the cache before the steps of a phase, and before each of its writes. An old view makes
   * the program repeat that write, which does most harm once the next steps have undone it. Every
   * pair of a write and a rest would be too many, so only the first write gets further rests.
   */
  private void addStaleRestarts(int phase) {
    if (phase > 0) {
      trials.add(SweepTrial.atRest(SweepFault.RESTART_STALE, time(phase)));
    }
    int last = baseline.phases() - 1;
    int next = Math.min(phase + 1, last);
    Set<Integer> rests = new TreeSet<>(List.of(phase, next, last));
    for (SweepTrial write : with(SweepFault.KILL)) {
      if (write.phaseNanos() == time(phase)) {
        rests.forEach(rest -> trials.add(write.staleAt(time(rest))));
        rests = Set.of(next);
      }
    }
  }

  private Set<Occurrence> occurrences(List<Rest.Request> requests) {
    var counts = new HashMap<ApiCall, Integer>();
    var all = new LinkedHashSet<Occurrence>();
    for (Rest.Request request : requests) {
      ApiCall call = baseline.names().of(request.call());
      all.add(
          new Occurrence(
              new Rest.Request(call, request.versioned()), counts.merge(call, 1, Integer::sum)));
    }
    return all;
  }

  private long time(int phase) {
    return baseline.rest(phase).phaseNanos();
  }

  private List<SweepTrial> with(SweepFault fault) {
    return trials.stream().filter(trial -> trial.fault() == fault).toList();
  }

  List<SweepTrial> trials() {
    return List.copyOf(trials);
  }

  /** Returns the requests that only some of the runs have sent. */
  List<String> occasional() {
    return List.copyOf(occasional);
  }

  /** Returns whether the program sends a list that a cache of any age may serve. */
  boolean acceptsStaleLists() {
    return acceptsStaleLists;
  }

  int writes() {
    return with(SweepFault.KILL).size();
  }

  /** Returns a sentence about the program's requests. */
  String summary() {
    int reads = with(SweepFault.FAIL_READ).size();
    long watches = with(SweepFault.LAG_WATCH).stream().map(SweepTrial::call).distinct().count();
    return "It makes %s%s%s."
        .formatted(
            Prose.count(writes(), "write"),
            reads == 0 ? "" : " and " + Prose.count(reads, "read"),
            watches == 0 ? "" : ", and watches changes to " + Prose.count(watches, "kind"));
  }
}
