package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.bounded.Cancellation;

/** Bounds the commands and the text that a script handles. Nested shells share one. */
final class WorkLimit {
  /** Characters that a script may expand, read or copy while no time passes. */
  private static final int MAX_CHARACTERS = 1 << 25;

  /**
   * Additional characters for the whole lifetime of a process. The total is limited because the
   * process is evaluated again each time its log is read.
   */
  private static final long MAX_TOTAL_CHARACTERS = 1 << 26;

  /** Looking at a file takes about as long as copying this many characters. */
  private static final int ENTRY_CHARACTERS = 64;

  private static final int PIECE_CHARACTERS = 8;

  /** Stops a script that has reached a limit, as if it were in a busy loop. */
  static final class ExceededException extends RuntimeException {
    ExceededException() {
      super(null, null, false, false);
    }
  }

  private final long characterLimit;
  private long characters;
  private long allCharacters;
  private int steps;

  /** Creates the limit for a script, with extra room to process its files twice. */
  WorkLimit(long fileCharacters) {
    this.characterLimit = MAX_CHARACTERS + 2 * fileCharacters;
  }

  /** Counts a command, and returns whether it may run. */
  boolean step() {
    Cancellation.check();
    return ++steps <= Shell.MAX_STEPS;
  }

  int steps() {
    return steps;
  }

  void timePassed() {
    characters = 0;
  }

  /** Returns a text after counting it, or throws {@link ExceededException}. */
  String counted(String text) {
    count(text.length());
    return text;
  }

  /** Counts the directory entries that a search visits. */
  void countEntries(int entries) {
    count((long) entries * ENTRY_CHARACTERS);
  }

  /** Counts lines or fields, each of which takes memory besides its characters. */
  void countPieces(long pieces) {
    count(pieces * PIECE_CHARACTERS);
  }

  void count(long more) {
    characters += more;
    allCharacters += more;
    if (characters > characterLimit || allCharacters > MAX_TOTAL_CHARACTERS + characterLimit) {
      throw new ExceededException();
    }
  }
}
