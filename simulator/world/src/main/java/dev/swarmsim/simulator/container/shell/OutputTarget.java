package dev.swarmsim.simulator.container.shell;

/**
 * Destination of a command's output.
 *
 * @param file the file name; ignored unless the kind is a file
 */
record OutputTarget(Kind kind, Word file) {
  static final OutputTarget TO_STDOUT = new OutputTarget(Kind.STDOUT, Word.literal(""));

  /**
   * Returns the destination for subsequent writes, which append to a file instead of truncating it.
   */
  OutputTarget further() {
    return kind == Kind.FILE ? new OutputTarget(Kind.FILE_APPENDED, file) : this;
  }

  /** Type of destination. */
  enum Kind {
    STDOUT,
    STDERR,
    FILE,
    FILE_APPENDED
  }
}
