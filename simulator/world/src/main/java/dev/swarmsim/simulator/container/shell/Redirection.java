package dev.swarmsim.simulator.container.shell;

/**
 * A redirection of standard output or standard error.
 *
 * @param file the file name; ignored unless the kind is a file
 */
record Redirection(boolean ofErrors, Kind kind, Word file) {
  /** Type of destination. */
  enum Kind {
    STDOUT,
    STDERR,
    FILE,
    FILE_APPENDED
  }
}
