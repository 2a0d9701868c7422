package dev.swarmsim.simulator.run.diagram;

import com.google.protobuf.ByteString;

/**
 * Writes the rows about an orchestrator's objects, and answers the other writers' questions about
 * them.
 */
public interface ObjectDrawing {
  /** For software that has no objects to draw. */
  ObjectDrawing NONE = new ObjectDrawing() {};

  /** Writes what may have changed without a commit. */
  default void poll() {}

  /** Called after a Raft member has changed its role. */
  default void roleChanged() {}

  /** Called after the state of a machine, a process or a link has changed. */
  default void machinesChanged() {}

  /** Names a new command in a member's log, which has not applied it yet. */
  default EntryName nameOf(String node, ByteString command) {
    return new EntryName("a change", false);
  }

  /**
   * Writes the {@code history} rows, which are copied only when a page needs them.
   *
   * @param subject {@code task:ID} or {@code service:NAME}; empty for all
   */
  default void writeHistory(String subject) {}
}
