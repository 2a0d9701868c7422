package dev.swarmsim.sweep;

import dev.swarmsim.server.client.ClientFault;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.Optional;

/** The faults that a sweep tries, in the order in which a report prefers them as examples. */
enum SweepFault {
  KILL("killed after its request to %s"),
  KILL_BEFORE("killed before its request to %s"),
  LOSE_RESPONSE("with no response to its request to %s"),
  LOSE_REQUEST("after the loss of its request to %s"),
  CONFLICT("after a conflict in its request to %s"),
  LOSE_QUORUM("with the quorum lost during its request to %s"),
  NO_QUORUM("with no quorum for its request to %s"),
  BREAK_WATCH("after a break in its watch of %s"),
  EXPIRE_WATCH("after its watch of %s missed changes and expired"),
  LAG_WATCH("after a lag in its watch of %s"),
  FAIL_READ("after a server error for its request to %s"),
  RESTART("restarted at rest after %s"),
  RESTART_STALE("restarted onto a cache from before %s");

  private final String clause;

  SweepFault(String clause) {
    this.clause = clause;
  }

  /** Returns what happens to the write, or to the watch after events were held back. */
  Optional<ClientFault> onNetwork() {
    return switch (this) {
      case KILL -> Optional.of(ClientFault.WITHHOLD_RESPONSE);
      case KILL_BEFORE, LOSE_REQUEST -> Optional.of(ClientFault.LOSE_REQUEST);
      case LOSE_RESPONSE -> Optional.of(ClientFault.LOSE_RESPONSE);
      case CONFLICT -> Optional.of(ClientFault.CONFLICT);
      case LOSE_QUORUM -> Optional.of(ClientFault.LOSE_QUORUM);
      case NO_QUORUM -> Optional.of(ClientFault.NO_QUORUM);
      case BREAK_WATCH -> Optional.of(ClientFault.BREAK_WATCH);
      case EXPIRE_WATCH -> Optional.of(ClientFault.EXPIRE_WATCH);
      case LAG_WATCH -> Optional.of(ClientFault.RESUME_WATCH);
      case FAIL_READ, RESTART, RESTART_STALE -> Optional.empty();
    };
  }

  boolean kills() {
    return this == KILL || this == KILL_BEFORE;
  }

  /** Returns the beginning of a sentence about a failure. */
  String clause(String place) {
    return clause.formatted(place);
  }

  @Override
  public String toString() {
    return Prose.word(name());
  }
}
