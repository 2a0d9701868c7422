package dev.swarmsim.simulator.swarm.world;

import dev.swarmsim.simulator.run.cluster.RequestOutcome;

/** The result of a connection to a published port. {@code toString} formats it for users. */
public sealed interface Answer {
  /**
   * A task served the request.
   *
   * @param task the task's name without its id, such as {@code web.1}
   * @param node the node that runs the task
   * @param image the image as named in the service spec
   */
  record Served(String task, String node, String image) implements Answer {
    @Override
    public String toString() {
      return RequestOutcome.servedBy(task, node).text();
    }
  }

  /** The node is up, but nothing listens on the port. */
  record Refused() implements Answer {
    @Override
    public String toString() {
      return RequestOutcome.REFUSED.text();
    }
  }

  /** The request got no response. */
  record Silent(String why) implements Answer {
    @Override
    public String toString() {
      return RequestOutcome.silent(why).text();
    }
  }
}
