package dev.swarmsim.simulator.scenario;

import java.util.Optional;

/**
 * A claim with what its entry in a file says beyond it. A step that waits with {@code when} has no
 * time before the run, so the claim holds the start of that wait until the step runs.
 *
 * @param fromStep the id of the waiting step from which it counts
 * @param toStep the id of the waiting step at which its span ends
 * @param mayBeUntested whether a run passes without having tested it
 */
public record StatedClaim(
    Claim claim, Optional<String> fromStep, Optional<String> toStep, boolean mayBeUntested) {
  /** Returns a claim with fixed times, which must be tested. */
  public static StatedClaim of(Claim claim) {
    return new StatedClaim(claim, Optional.empty(), Optional.empty(), false);
  }

  /** Returns the name of its check. */
  public String title() {
    return fromStep.map(claim::title).orElseGet(claim::title);
  }

  /** Returns the claim with the same wait, from another time on. Its fixed end stays. */
  public Claim startingAt(long fromNanos) {
    long deadline = fromNanos + claim.deadlineNanos() - claim.fromNanos();
    long to = toStep.isPresent() ? Long.MAX_VALUE : claim.toNanos();
    return new Claim(
        claim.form(),
        fromNanos,
        deadline,
        claim.hasSpan() ? to : deadline,
        claim.that(),
        claim.line());
  }
}
