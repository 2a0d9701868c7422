package dev.swarmsim.simulator.engine;

import dev.swarmsim.simulator.base.gap.Gap;

/** Receives the output and exit code of a process, in virtual time on the simulation thread. */
public interface ExecReader {
  /** Discards all output. */
  ExecReader DISCARD =
      new ExecReader() {
        @Override
        public void printed(String text, boolean error) {}

        @Override
        public void ended(int exitCode) {}
      };

  /** Receives output, which may be a partial line. */
  void printed(String text, boolean error);

  /** Called instead of the other methods if the process cannot start. */
  default void notStarted(EngineException error, int exitCode) {
    printed(error.getMessage() + "\r\n", false);
    ended(exitCode);
  }

  /**
   * Called before the end if the process has needed something that is not simulated, so that its
   * output or exit code may differ from the real ones.
   */
  default void lacked(Gap gap) {}

  /** Returns false if it discards the output, which saves events. */
  default boolean wantsOutput() {
    return !equals(DISCARD);
  }

  /** Called when the process exits. */
  void ended(int exitCode);
}
