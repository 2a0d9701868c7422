package dev.swarmsim.simulator.run.evaluator;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import dev.swarmsim.simulator.run.CheckResult;
import dev.swarmsim.simulator.run.CheckResult.Outcome;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.scenario.Claim;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.Fact;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.expression.Sample;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Judges one {@link Claim}. Its owner creates it at the claim's start, and calls {@link #deadline}
 * and {@link #end} at their times. A condition that cannot be known neither passes nor fails.
 */
public final class ClaimWatch {
  private static final long MILLI_NANOS = 1_000_000;

  private final Facts facts;
  private final Claim claim;
  private final Consumer<CheckResult> onResult;
  private final long startNanos;
  private final ConditionWatch watch;
  private final FactRanges ranges = new FactRanges();
  private Optional<CheckResult> result = Optional.empty();
  private Optional<String> unknown = Optional.empty();
  private Sample latest;
  private long sinceNanos;
  private boolean required;

  /**
   * @param onResult receives the result at the instant that decides it
   */
  public ClaimWatch(SimCluster cluster, Claim claim, Consumer<CheckResult> onResult) {
    this.facts = cluster.facts();
    this.claim = claim;
    this.onResult = onResult;
    this.startNanos = facts.timeNanos();
    this.required = claim.fromNanos() == claim.deadlineNanos();
    this.watch = ConditionWatch.start(cluster, claim.that(), this::saw);
  }

  /** Creates a watch that waits from now on, without a deadline, until a condition is true. */
  public static ClaimWatch until(SimCluster cluster, Condition that) {
    return new ClaimWatch(
        cluster, Claim.eventually(cluster.facts().timeNanos(), Long.MAX_VALUE, that, 0), _ -> {});
  }

  private boolean saw(Sample sample) {
    if (latest == null || !latest.truth().equals(sample.truth())) {
      sinceNanos = facts.timeNanos();
    }
    latest = sample;
    judge();
    return result.isEmpty();
  }

  private void judge() {
    boolean once = claim.form() == Claim.Form.EVENTUALLY;
    if (latest.truth().isEmpty() && required && unknown.isEmpty()) {
      unknown = Optional.of(claim.that().explain(facts));
    }
    if (once && latest.is(true)) {
      ranges.add(latest, facts.timeNanos());
      decide(Outcome.HELD, evidence() + outdatedStates());
    } else if (!once && required) {
      ranges.add(latest, facts.timeNanos());
      if (latest.is(claim.form() == Claim.Form.NEVER)) {
        decide(Outcome.BROKEN, claim.that().explain(facts));
      }
    }
  }

  /** Ends the wait, and requires the condition from now on. */
  public void deadline() {
    if (!isDecided()) {
      required = true;
      judge();
    }
  }

  /** Decides the claim if it is still open, and returns its result. */
  public CheckResult end() {
    deadline();
    if (unknown.isPresent()) {
      decide(Outcome.UNDECIDED, unknown.get());
    } else if (claim.form() == Claim.Form.EVENTUALLY) {
      decide(Outcome.BROKEN, claim.that().explain(facts));
    } else {
      decide(Outcome.HELD, evidence() + outdatedStates());
    }
    watch.stop();
    return result.orElseThrow();
  }

  public boolean isDecided() {
    return !watch.refresh() || result.isPresent();
  }

  /**
   * Returns whether an {@code eventually} passed only because its condition was true at the start,
   * and the condition is false now.
   */
  public boolean passedTooEarly() {
    return claim.form() == Claim.Form.EVENTUALLY
        && latest.is(true)
        && sinceNanos == startNanos
        && !claim.that().holds(facts);
  }

  /** Returns the warning for {@link #passedTooEarly}. */
  public static String tooEarly(String when) {
    return "it was already true at the start, and false at %s; to test a recovery, use settles"
        .formatted(when);
  }

  private void decide(Outcome outcome, String detail) {
    if (result.isEmpty()) {
      result =
          Optional.of(
              new CheckResult(
                  claim.title(), outcome, Optional.of(facts.timeNanos()), detail, claim.line()));
      onResult.accept(result.get());
    }
  }

  private String evidence() {
    String values = ranges.describe(claim.that());
    String now = VirtualTimes.clock(facts.timeNanos());
    String after =
        "after "
            + Durations.withDays(Math.ceilDiv(sinceNanos - startNanos, MILLI_NANOS) * MILLI_NANOS);
    boolean waited = sinceNanos > startNanos;
    return switch (claim.form()) {
      case AT -> values;
      case ALWAYS, NEVER ->
          "from %s to %s, %s".formatted(VirtualTimes.clock(startNanos), now, values);
      case EVENTUALLY -> waited ? after : after + ", since it was true already: " + values;
      case SETTLES ->
          (waited ? after + ", and true" : "never false") + " until " + now + ": " + values;
    };
  }

  /**
   * Returns a remark if the condition read a node as ready although the node is not up. A node
   * keeps its recorded state until a leader notices the missing heartbeats.
   */
  private String outdatedStates() {
    for (Fact fact : latest.values().keySet()) {
      if (fact instanceof Fact.State(var node)
          && facts.node(node) == Facts.NodeState.READY
          && !facts.up(node)) {
        return "; " + node + " is not up, but the cluster has not recorded that";
      }
    }
    return "";
  }
}
