package dev.swarmsim.server.saved;

import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.read.Vocabularies;
import dev.swarmsim.simulator.verdict.DowntimeMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Derives expectations from a session: when writes were blocked, that they came back, when
 * workloads had too few ready, and how many units ran at the end. Leaders and placement are not
 * among them, because a campaign would then report every other seed as a failure.
 */
final class SeenExpectations {
  private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Leaves time for a few split votes. */
  private static final long RECOVERY_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** A healthy replica starts in less time. */
  private static final long MIN_SHORTAGE_SECONDS = 5;

  /** Covers the periods of heartbeats and probes, by which a shortage moves with the seed. */
  private static final long MAX_MARGIN_SECONDS = 15;

  private SeenExpectations() {}

  /**
   * @param endNanos the scenario's time for the end of the session
   */
  static Expectations of(StageHistory session, ScenarioSpec scenario, long endNanos) {
    Vocabulary names = Vocabularies.of(scenario);
    Condition writable = names.condition("writable").orElseThrow();
    var never = new ArrayList<Expectations.During>();
    var eventually = new ArrayList<Expectations.Eventually>();
    for (Map.Entry<Long, StageHistory.Writes> change : session.writes.entrySet()) {
      Map.Entry<Long, StageHistory.Writes> next = session.writes.higherEntry(change.getKey());
      long fromNanos = Math.ceilDiv(change.getKey(), SECOND_NANOS) * SECOND_NANOS;
      long untilNanos = next == null ? endNanos : next.getKey();
      long toNanos = (untilNanos / SECOND_NANOS - 1) * SECOND_NANOS;
      boolean blocked = change.getValue() == StageHistory.Writes.BLOCKED;
      if (blocked && fromNanos < toNanos) {
        never.add(new Expectations.During(fromNanos, toNanos, writable, 0));
      }
      if (next != null
          && next.getValue() == StageHistory.Writes.POSSIBLE
          && fromNanos < untilNanos) {
        long afterNanos = blocked ? Math.max(fromNanos, toNanos) : fromNanos;
        long withinNanos =
            Math.ceilDiv(untilNanos + SECOND_NANOS - afterNanos, RECOVERY_NANOS) * RECOVERY_NANOS;
        eventually.add(new Expectations.Eventually(afterNanos, withinNanos, writable, 0));
      }
    }

    var at = new ArrayList<Expectations.Moment>();
    Set<String> placed = session.placement().keySet();
    for (String workload : session.workloads()) {
      int running = session.facts().running(Optional.of(workload), Optional.empty());
      // No condition can name a static pod, or a service whose name was generated.
      if (running > 0 || !placed.contains(workload)) {
        names
            .condition("running(" + workload + ") == " + running)
            .ifPresent(that -> at.add(new Expectations.Moment(endNanos, that, 0)));
      }
    }
    return new Expectations(
        List.of(),
        shortages(session, names, endNanos),
        never,
        at,
        eventually,
        List.of(),
        Optional.empty());
  }

  private static List<Expectations.During> shortages(
      StageHistory session, Vocabulary names, long endNanos) {
    var always = new ArrayList<Expectations.During>();
    for (DowntimeMeter.Period period : session.shortages(endNanos)) {
      long seconds = (Math.min(endNanos, period.toNanos()) - period.fromNanos()) / SECOND_NANOS;
      if (seconds < MIN_SHORTAGE_SECONDS) {
        continue;
      }
      long margin = Math.min(MAX_MARGIN_SECONDS, (seconds + 1) / 3);
      long fromNanos = period.fromNanos() + margin * SECOND_NANOS;
      long toNanos = period.fromNanos() + (seconds - margin) * SECOND_NANOS;
      String name = period.workload();
      names
          .condition("ready(" + name + ") " + (period.none() ? "== 0" : "< replicas(" + name + ")"))
          .ifPresent(that -> always.add(new Expectations.During(fromNanos, toNanos, that, 0)));
    }
    return always;
  }
}
