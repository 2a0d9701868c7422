package dev.swarmsim.simulator.container.shell;

/**
 * A redirection of standard output or standard error, or a here-document.
 *
 * @param file the file name, or the text of a here-document
 */
record Redirection(boolean ofErrors, Kind kind, Word file) {
  /** Type of destination. */
  enum Kind {
    STDOUT,
    STDERR,
    FILE,
    FILE_APPENDED,
    HERE_DOCUMENT
  }
}
