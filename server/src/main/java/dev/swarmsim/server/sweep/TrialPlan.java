package dev.swarmsim.server.sweep;

import dev.swarmsim.server.observed.ApiCall;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The trials for the requests that all runs without faults have in common.
 *
 * @param occasional the requests that only some of these runs have sent
 */
record TrialPlan(List<SweepTrial> trials, List<String> occasional) {
  private record Occurrence(Rest.Request request, int number) {}

  static TrialPlan of(Baseline baseline, boolean canLoseQuorum) {
    var trials = new ArrayList<SweepTrial>();
    var occasional = new TreeSet<String>();
    for (int i = 0; i < baseline.runs().getFirst().size(); i++) {
      int phase = i;
      List<Set<Occurrence>> runs =
          baseline.runs().stream()
              .map(run -> occurrences(run.get(phase), baseline.names()))
              .toList();
      // Before any other write, the state is the same as after the previous one.
      boolean first = phase > 0;
      for (Occurrence one : runs.stream().flatMap(Set::stream).distinct().toList()) {
        ApiCall call = one.request.call();
        if (!runs.stream().allMatch(run -> run.contains(one))) {
          occasional.add(call + (one.number > 1 ? " #" + one.number : ""));
          continue;
        }
        for (SweepFault fault : SweepFault.values()) {
          boolean possible =
              switch (fault) {
                case CONFLICT, EXPIRE_WATCH -> one.request.versioned();
                case LOSE_QUORUM, NO_QUORUM -> canLoseQuorum;
                case KILL_BEFORE -> first;
                default -> true;
              };
          if (possible && fault.onNetwork().hitsStreams() == call.isWatch()) {
            trials.add(new SweepTrial(fault, call, baseline.rest(phase).phaseNanos(), one.number));
          }
        }
        first &= call.isWatch();
      }
    }
    return new TrialPlan(trials, List.copyOf(occasional));
  }

  private static Set<Occurrence> occurrences(Rest rest, ChanceNames names) {
    var counts = new HashMap<ApiCall, Integer>();
    var all = new LinkedHashSet<Occurrence>();
    for (Rest.Request request : rest.requests()) {
      ApiCall call = names.of(request.call());
      all.add(
          new Occurrence(
              new Rest.Request(call, request.versioned()), counts.merge(call, 1, Integer::sum)));
    }
    return all;
  }

  long writes() {
    return trials.stream().filter(trial -> trial.fault() == SweepFault.KILL).count();
  }

  long watches() {
    return trials.stream().map(SweepTrial::call).filter(ApiCall::isWatch).distinct().count();
  }
}
