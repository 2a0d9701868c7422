package dev.swarmsim.kubernetes.api;

/**
 * Says whether a cluster follows today's rules, or those of the first stored sessions.
 *
 * <p>A session is stored as its requests, which contain generated names, uids and versions. These
 * are valid only if the replay makes the same decisions. So whatever now decides differently on the
 * same input asks {@link #isFirst}, and a session of the first format is upgraded after its replay.
 */
public final class RuleSet {
  private boolean first;

  public boolean isFirst() {
    return first;
  }

  /** Selects the first rules. Call it before any input: an empty cluster is the same under both. */
  public void useFirst() {
    first = true;
  }

  /** Selects today's rules. A container that runs keeps the model with which it started. */
  public void upgrade() {
    first = false;
  }
}
