package dev.swarmsim.simulator.container.shell;

import java.util.SortedSet;
import java.util.TreeSet;

/**
 * What a script has looked up, so that the caller can tell whether its result depends on something
 * that the simulation does not know.
 *
 * @param paths absolute paths, whether or not they exist
 * @param variables names, whether or not they are set
 * @param unsupported commands that the shell lacks, at least with their arguments
 */
public record Lookups(
    SortedSet<String> paths, SortedSet<String> variables, SortedSet<String> unsupported) {
  /** Creates empty sets for an evaluation to fill. */
  public Lookups() {
    this(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
  }
}
