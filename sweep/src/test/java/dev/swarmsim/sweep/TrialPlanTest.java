package dev.swarmsim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ObjectName;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TrialPlanTest {
  private static final Rest.Request WRITE =
      new Rest.Request(new ApiCall("create", new ObjectName("volume", "db")), false);

  private static Rest rest(int second, Rest.Request... requests) {
    return new Rest(
        TimeUnit.SECONDS.toNanos(second),
        List.of(),
        Map.of(),
        List.of(requests),
        List.of(),
        Set.of(),
        1);
  }

  private static Rest.Request list(boolean anyVersion) {
    return new Rest.Request(new ApiCall("list", new ObjectName("pods", "")), anyVersion);
  }

  private static List<String> restarts(boolean anyVersion, boolean severalManagers) {
    var baseline =
        new Baseline(List.of(List.of(rest(0, WRITE, WRITE, list(anyVersion)), rest(10))));
    var plan = new TrialPlan(baseline, severalManagers, Supervisor.Mode.CONTROLLER);
    return plan.trials().stream()
        .map(SweepTrial::toString)
        .filter(name -> name.startsWith("restart"))
        .toList();
  }

  @Test
  void planHasOnlyPossibleFaultsAtCommonRequests() {
    var watch = new Rest.Request(ApiCall.watch("events"), false);
    var baseline =
        new Baseline(
            List.of(
                List.of(rest(0, WRITE, watch, list(true))),
                List.of(rest(0, list(true), watch, WRITE, WRITE))));

    var plan = new TrialPlan(baseline, false, Supervisor.Mode.SCRIPT);

    assertEquals(
        "[kill create volume/db, lose-response create volume/db, lose-request create volume/db,"
            + " break-watch events, lag-watch events, fail-read list pods]",
        plan.trials().toString());
    assertEquals(List.of("create volume/db #2"), plan.occasional());
  }

  @Test
  void writeOfAllRunsIsTriedIfItChangesSomethingInOne() {
    var idle =
        new Rest(0, List.of(), Map.of(), List.of(WRITE), List.of(WRITE, WRITE, WRITE), Set.of(), 3);
    var baseline = new Baseline(List.of(List.of(idle), List.of(rest(0, WRITE, WRITE))));

    var plan = new TrialPlan(baseline, false, Supervisor.Mode.CONTROLLER);

    assertEquals(2, plan.writes());
    assertEquals(List.of(), plan.occasional());
  }

  @Test
  void cacheStopsBeforeEachWriteAndEachStep() {
    assertEquals(
        List.of(
            "restart at 0s",
            "restart at 10s",
            "restart-stale at 0s before create volume/db",
            "restart-stale at 10s before create volume/db",
            "restart-stale at 10s before create volume/db #2",
            "restart-stale at 10s"),
        restarts(true, true));
  }

  @Test
  void consistentListsAndSingleServersAreNeverStale() {
    assertEquals(List.of("restart at 0s", "restart at 10s"), restarts(false, true));
    assertEquals(List.of("restart at 0s", "restart at 10s"), restarts(true, false));
  }
}
