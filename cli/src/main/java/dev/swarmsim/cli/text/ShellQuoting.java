package dev.swarmsim.cli.text;

import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;

/** Quotes arguments for a POSIX shell. */
public final class ShellQuoting {

  private ShellQuoting() {}

  /** Returns the word, in single quotes if it contains special characters. */
  public static String quote(String word) {
    return DockerCommandLine.quote(word);
  }
}
