package dev.swarmsim.cli.command;

import java.util.Locale;

/** When to print colours. */
public enum ColourMode {
  /** Only on a terminal that supports colour, unless the environment overrides this. */
  AUTO,
  /** Always, even in files and pipes. */
  ALWAYS,
  /** Never. */
  NEVER;

  /** Returns the value as written on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
