package dev.swarmsim.bench;

import java.util.concurrent.CompletionStage;

/** Three members of one implementation, with a leader. They end with their JVM. */
interface MeasuredGroup {
  int MEMBERS = 3;

  /**
   * Passes a command to the leader. Only one thread calls this.
   *
   * @return completes when the leader has committed and applied the command
   */
  CompletionStage<?> propose(byte[] command) throws Exception;
}
