package dev.swarmsim.cli;

import dev.swarmsim.simulator.scenario.DockerCommandLine;

/** Quotes arguments for a POSIX shell. */
final class ShellQuoting {

  private ShellQuoting() {}

  /** Returns the word, in single quotes if it contains special characters. */
  static String quote(String word) {
    return DockerCommandLine.quote(word);
  }
}
