package dev.swarmsim.simulator.engine;

/** The standard input or TTY of a process. */
public interface Typing {
  /** Writes text, which may be a partial line. */
  void type(String text);

  /** Closes the input. */
  void end();
}
