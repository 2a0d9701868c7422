package dev.swarmsim.simulator.container.shell;

/** Control flow after a command. */
enum ControlFlow {
  NEXT,
  BREAK,
  CONTINUE,
  /** The process exits. */
  EXIT,
  /** Interrupted by Ctrl-C. An interactive shell continues. */
  INTERRUPTED,
  /** Evaluation stops: the time limit is reached, or the process blocks forever. */
  SUSPENDED,
  /** Evaluation stops at an unsupported command. */
  UNKNOWN;

  /** Returns whether the command finished, rather than stopping the evaluation. */
  boolean finished() {
    return this != SUSPENDED && this != UNKNOWN;
  }
}
