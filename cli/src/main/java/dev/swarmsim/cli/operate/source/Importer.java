package dev.swarmsim.cli.operate.source;

import dev.swarmsim.simulator.advice.outage.EventImport;
import dev.swarmsim.simulator.engine.imported.ImportException;
import java.util.List;

/** Reads the real clusters of one orchestrator. */
public interface Importer {
  /**
   * A file that was made.
   *
   * @param report the lines that say what was read, left out and assumed
   * @param next the command to suggest for it
   */
  record Result(String text, List<String> report, String next) {}

  /** Returns the name of the orchestrator, as in its profile. */
  String orchestrator();

  /** Returns the extension of its files, with the dot. */
  String extension();

  /** Returns whether saved input is certainly the output of this orchestrator's client. */
  boolean recognizes(SavedInput saved);

  /** Returns whether an option was given that only this importer has. */
  boolean hasOptions();

  /** Returns the reader of its events. */
  EventImport events();

  /**
   * Reads the saved files, or without any the live cluster.
   *
   * @throws ImportException if that fails
   */
  Result read(ImportRequest request);
}
