package dev.swarmsim.simulator.container;

import java.util.List;

/** Write end of a process's standard input. */
public interface ProcessStdin {
  /** Writes lines in one batch. */
  void lines(List<String> texts);

  /** Sends Ctrl-C. */
  void interrupt();

  /** Closes standard input. */
  void endInput();

  /** Returns whether the process has exited. */
  boolean exited();
}
