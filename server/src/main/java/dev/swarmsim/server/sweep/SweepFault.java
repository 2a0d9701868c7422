package dev.swarmsim.server.sweep;

import dev.swarmsim.server.client.ClientFault;
import dev.swarmsim.server.observed.ApiCall;
import java.util.Locale;

/** The faults that a sweep tries, in the order in which a report prefers them as examples. */
enum SweepFault {
  KILL(ClientFault.WITHHOLD_RESPONSE, "killed after its request to %s"),
  KILL_BEFORE(ClientFault.LOSE_REQUEST, "killed before its request to %s"),
  LOSE_RESPONSE(ClientFault.LOSE_RESPONSE, "with no response to its request to %s"),
  LOSE_REQUEST(ClientFault.LOSE_REQUEST, "after the loss of its request to %s"),
  CONFLICT(ClientFault.CONFLICT, "after a conflict in its request to %s"),
  LOSE_QUORUM(ClientFault.LOSE_QUORUM, "with the quorum lost during its request to %s"),
  NO_QUORUM(ClientFault.NO_QUORUM, "with no quorum for its request to %s"),
  BREAK_WATCH(ClientFault.BREAK_WATCH, "after a break in its watch of %s"),
  EXPIRE_WATCH(ClientFault.EXPIRE_WATCH, "after its watch of %s missed changes and expired"),
  LAG_WATCH(ClientFault.RESUME_WATCH, "after a lag in its watch of %s");

  private final ClientFault onNetwork;
  private final String clause;

  SweepFault(ClientFault onNetwork, String clause) {
    this.onNetwork = onNetwork;
    this.clause = clause;
  }

  /** Returns what happens to the write, or to the watch after events were held back. */
  ClientFault onNetwork() {
    return onNetwork;
  }

  boolean kills() {
    return this == KILL || this == KILL_BEFORE;
  }

  /** Returns the beginning of a sentence about a failure. */
  String clause(ApiCall call) {
    return clause.formatted(call.isWatch() ? call.object() : call);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
