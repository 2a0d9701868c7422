package dev.swarmsim.simulator.swarm.world.traffic;

/**
 * Where a connection to a published port would end.
 *
 * @param entry the machine that receives it
 * @param node the machine to which that one forwards it; empty if it knows no task
 * @param task the name of the task, such as {@code web.1}; empty if there is none
 * @param failure why it is not served; empty if it is
 */
public record Visit(String entry, String node, String task, String failure) {
  /** Returns whether a container responds. */
  public boolean served() {
    return failure.isEmpty();
  }
}
