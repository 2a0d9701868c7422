package dev.swarmsim.simulator.run.cluster;

/**
 * Where a connection to a published port would end.
 *
 * @param node the machine to which it is forwarded; empty if its entry knows no unit
 * @param unit the name of the task or pod; empty if there is none
 * @param failure why it is not served; empty if it is
 */
public record VisitorPath(String node, String unit, String failure) {
  /** Returns whether a container responds. */
  public boolean served() {
    return failure.isEmpty();
  }
}
