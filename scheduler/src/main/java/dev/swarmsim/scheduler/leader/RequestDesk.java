package dev.swarmsim.scheduler.leader;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.ControlRequest;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Handler for control requests on the leader. */
@FunctionalInterface
public interface RequestDesk {
  /**
   * Handles a request.
   *
   * @param reply called exactly once: immediately for reads, after the commit for writes
   */
  void handle(ControlRequest request, Consumer<ControlReply> reply);

  /** Creates a handler for each leader term. */
  @FunctionalInterface
  interface Factory {
    /**
     * Creates the handler.
     *
     * @param random a dedicated random stream for ids and tokens
     */
    RequestDesk make(Transactor transactor, MemberList members, RandomGenerator random);
  }
}
