package dev.swarmsim.simulator.container.shell;

/**
 * A redirection of a standard stream, or a here-document.
 *
 * @param file the file name, or the text of a here-document
 */
record Redirection(boolean ofErrors, Kind kind, Word file) {
  /** Type of destination or source. */
  enum Kind {
    STDOUT,
    STDERR,
    FILE,
    FILE_APPENDED,
    INPUT,
    HERE_DOCUMENT,
    HERE_STRING
  }
}
