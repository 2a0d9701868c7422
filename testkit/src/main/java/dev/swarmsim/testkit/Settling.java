package dev.swarmsim.testkit;

import dev.swarmsim.simulator.base.time.Instants;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.evaluator.ClaimWatch;
import dev.swarmsim.simulator.runner.diagnosis.ReactionWait;
import dev.swarmsim.simulator.scenario.Claim;
import java.util.List;
import java.util.Optional;

/**
 * Finds the end of a {@code settles} claim that does not state how long it must stay true. As in a
 * scenario, the end is a minute after the deadline, or later if the cluster has not reacted yet.
 */
final class Settling {
  private final WorldStage stage;
  private final Claim claim;
  private final ReactionWait wait;

  Settling(WorldStage stage, Claim claim) {
    this.stage = stage;
    this.claim = claim;
    this.wait = new ReactionWait(stage.cluster(), List.of(claim.that()));
  }

  /** Returns the time until which the span lasts at least. Ask again at that time. */
  long endNanos() {
    // The wait takes at least the margin, so it begins that much before the minute is over.
    return claim.toNanos() == Long.MAX_VALUE
        ? wait.endNanos(claim.neededEndNanos() - Claim.MARGIN_NANOS, stage.nowNanos())
        : claim.toNanos();
  }

  /** Schedules the deadline and the end of a watch, for a cluster whose time passes by itself. */
  ClaimWatch endAfter(ClaimWatch watch) {
    instants().atEndOf(claim.deadlineNanos(), watch::deadline);
    instants().atEndOf(endNanos(), () -> endIfOver(watch));
    return watch;
  }

  private void endIfOver(ClaimWatch watch) {
    if (!watch.isDecided() && endNanos() > stage.nowNanos()) {
      instants().atEndOf(endNanos(), () -> endIfOver(watch));
    } else {
      watch.end();
    }
  }

  private Instants instants() {
    return stage.cluster().infrastructure().queue().instants();
  }

  /** Says why the span has ended too early, if it has. */
  Optional<String> shortfall() {
    return claim.toNanos() != Long.MAX_VALUE
        ? Optional.empty()
        : wait.pending().map(reaction -> "the cluster has still not reacted: " + reaction);
  }
}
