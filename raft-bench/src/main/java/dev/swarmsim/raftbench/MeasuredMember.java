package dev.swarmsim.raftbench;

import java.util.concurrent.CompletionStage;

/** One of the three members of an implementation. It ends with its JVM. */
interface MeasuredMember {
  int MEMBERS = 3;

  /** Returns whether this member leads and takes commands. */
  boolean leads() throws Exception;

  /**
   * Passes a command to this member, which must lead. Only one thread calls this.
   *
   * @return completes when it has committed and applied the command
   */
  CompletionStage<?> propose(byte[] command) throws Exception;
}
