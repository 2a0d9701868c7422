package dev.swarmsim.simulator.run.cluster;

/**
 * The result of a connection to a published port.
 *
 * @param text for the log; scenarios quote it
 */
public record RequestOutcome(boolean served, String text) {
  /** The node is up, but nothing listens on the port. */
  public static final RequestOutcome REFUSED = new RequestOutcome(false, "connection refused");

  /** Returns the outcome of a request that a task or pod has served. */
  public static RequestOutcome servedBy(String unit, String node) {
    return new RequestOutcome(true, "answered by " + unit + " on " + node);
  }

  /** Returns the outcome of a request that got no response. */
  public static RequestOutcome silent(String why) {
    return new RequestOutcome(false, "no answer: " + why);
  }
}
