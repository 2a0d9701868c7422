package dev.swarmsim.server.saved;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.simulator.run.cluster.NodeStates;
import dev.swarmsim.simulator.runner.meter.Period;
import dev.swarmsim.simulator.runner.meter.ShortPeriods.Shortage;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ActionTargets;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.Fault;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.read.Vocabularies;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Derives expectations from a session: when writes were blocked, that they came back, when
 * workloads had too few ready, and the end: the units that ran, were ready and were updated, and
 * the nodes that a step touched. Leaders and placement are not among them, because a campaign would
 * then report every other seed as a failure.
 */
final class SeenExpectations {

  /** Leaves time for a few split votes. */
  private static final long RECOVERY_NANOS = TimeUnit.MINUTES.toNanos(2);

  /** A healthy replica starts in less time. */
  private static final long MIN_SHORTAGE_SECONDS = 5;

  /** Covers the periods of heartbeats and probes, by which a shortage moves with the seed. */
  private static final long MAX_MARGIN_SECONDS = 15;

  /** More nodes than these are only counted. */
  private static final int MAX_NODES = 10;

  private SeenExpectations() {}

  /**
   * @param endNanos the scenario's time for the end of the session
   */
  static Expectations of(StageHistory session, ScenarioSpec scenario, long endNanos) {
    Vocabulary names = Vocabularies.of(scenario);
    Condition writable = names.condition("writable").orElseThrow();
    var claims = new ArrayList<Claim>();
    for (Map.Entry<Long, StageHistory.Writes> change : session.writes.entrySet()) {
      Map.Entry<Long, StageHistory.Writes> next = session.writes.higherEntry(change.getKey());
      long fromNanos = Math.ceilDiv(change.getKey(), SECOND_NANOS) * SECOND_NANOS;
      long untilNanos = next == null ? endNanos : next.getKey();
      long toNanos = (untilNanos / SECOND_NANOS - 1) * SECOND_NANOS;
      boolean blocked = change.getValue() == StageHistory.Writes.BLOCKED;
      if (blocked && fromNanos < toNanos) {
        claims.add(Claim.never(fromNanos, toNanos, writable));
      }
      if (next != null
          && next.getValue() == StageHistory.Writes.POSSIBLE
          && fromNanos < untilNanos) {
        long afterNanos = blocked ? Math.max(fromNanos, toNanos) : fromNanos;
        long withinNanos =
            Math.ceilDiv(untilNanos + SECOND_NANOS - afterNanos, RECOVERY_NANOS) * RECOVERY_NANOS;
        claims.add(Claim.eventually(afterNanos, afterNanos + withinNanos, writable, 0));
      }
    }

    for (StageHistory.Drain drain : session.drains) {
      long afterNanos = drain.fromNanos() / SECOND_NANOS * SECOND_NANOS;
      long withinNanos =
          (Math.ceilDiv(drain.toNanos(), SECOND_NANOS) + 1) * SECOND_NANOS - afterNanos;
      names
          .condition("running(on %s) == %s".formatted(drain.node(), drain.running()))
          .ifPresent(
              that -> claims.add(Claim.eventually(afterNanos, afterNanos + withinNanos, that, 0)));
    }

    for (String text :
        Stream.concat(workloadsAtEnd(session).stream(), nodesAtEnd(session).stream()).toList()) {
      names.condition(text).ifPresent(that -> claims.add(Claim.at(endNanos, that, 0)));
    }
    claims.addAll(shortages(session, names, endNanos));
    return Expectations.none().withClaims(claims);
  }

  private static List<String> workloadsAtEnd(StageHistory session) {
    Facts facts = session.facts();
    var conditions = new ArrayList<String>();
    Set<String> placed = session.placement().keySet();
    for (String name : session.workloads()) {
      int running = facts.running(Optional.of(name), Optional.empty());
      // No condition can name a static pod, or a service whose name was generated.
      if (running > 0 || !placed.contains(name)) {
        conditions.add("running(%s) == %s".formatted(name, running));
      }
      if (facts.whyNoReplicas(name).isEmpty()
          && facts.known(new Fact.Replicas(name)).isPresent()
          && facts.known(new Fact.Updated(name)).isPresent()) {
        conditions.add(
            "ready(%s) == %s and updated(%s) == %s"
                .formatted(name, facts.ready(name), name, facts.updated(name)));
      }
    }
    return conditions;
  }

  private static List<String> nodesAtEnd(StageHistory session) {
    var touched = new LinkedHashSet<String>();
    for (SessionInput input : session.inputs) {
      Action action = input.step.action();
      if (action instanceof Fault) {
        for (Target target : ActionTargets.of(action)) {
          touched.addAll(target == Target.Group.ALL ? session.nodes() : target.names());
        }
      }
      touched.addAll(ActionTargets.mentioned(action, session.nodes()));
    }
    Facts facts = session.facts();
    var conditions = new ArrayList<String>();
    if (touched.size() > MAX_NODES) {
      conditions.add(
          "up(managers) == %s and up(workers) == %s"
              .formatted(facts.managersUp(), facts.workersUp()));
      touched.removeIf(node -> !session.isDrained(node));
    }
    for (String node : touched) {
      var parts =
          new ArrayList<>(List.of((facts.up(node) ? "up(%s)" : "not up(%s)").formatted(node)));
      if (facts.known(new Fact.State(node)).isPresent()) {
        parts.add("node(%s) == %s".formatted(node, NodeStates.word(facts.node(node))));
        parts.add("role(%s) == %s".formatted(node, NodeStates.word(facts.role(node))));
      }
      if (session.isDrained(node)) {
        parts.add(
            "running(on %s) == %s"
                .formatted(node, facts.running(Optional.empty(), Optional.of(node))));
      }
      conditions.add(String.join(" and ", parts));
    }
    return conditions;
  }

  private static List<Claim> shortages(StageHistory session, Vocabulary names, long endNanos) {
    var always = new ArrayList<Claim>();
    for (Period<Shortage> period : session.shortages(endNanos)) {
      long firstNanos = Math.ceilDiv(period.fromNanos(), SECOND_NANOS) * SECOND_NANOS;
      long seconds = Math.ceilDiv(Math.min(endNanos, period.toNanos()) - firstNanos, SECOND_NANOS);
      if (seconds < MIN_SHORTAGE_SECONDS) {
        continue;
      }
      long margin = Math.min(MAX_MARGIN_SECONDS, (seconds + 1) / 3);
      long fromNanos = firstNanos + margin * SECOND_NANOS;
      long toNanos = firstNanos + (seconds - margin) * SECOND_NANOS;
      String name = period.value().workload();
      names
          .condition(
              "ready("
                  + name
                  + ") "
                  + (period.value().none() ? "== 0" : "< replicas(" + name + ")"))
          .ifPresent(that -> always.add(Claim.always(fromNanos, toNanos, that)));
    }
    return always;
  }
}
