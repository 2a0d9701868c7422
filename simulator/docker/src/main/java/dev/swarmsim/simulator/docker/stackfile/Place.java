package dev.swarmsim.simulator.docker.stackfile;

import java.util.Locale;

/**
 * Position in a compose file.
 *
 * @param file as the user named it
 * @param line from 1; 0 for a generated value
 * @param column from 1
 */
public record Place(String file, int line, int column) {
  /** Position of generated values. */
  static final Place NOWHERE = new Place("", 0, 0);

  /** {@code stack.yml:4:7}. */
  @Override
  public String toString() {
    return line == 0 ? file : String.format(Locale.ROOT, "%s:%d:%d", file, line, column);
  }
}
