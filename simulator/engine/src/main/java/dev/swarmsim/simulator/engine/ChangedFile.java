package dev.swarmsim.simulator.engine;

/**
 * A file or directory of a container that differs from its image.
 *
 * @param path the absolute path
 */
public record ChangedFile(String path, Kind kind) {
  /** The kind of change. */
  public enum Kind {
    /** The content of a file, or the entries of a directory, changed. */
    MODIFIED(0, "C"),
    ADDED(1, "A"),
    DELETED(2, "D");

    private final int number;
    private final String letter;

    Kind(int number, String letter) {
      this.number = number;
      this.letter = letter;
    }

    /** Returns the code used by the API. */
    public int number() {
      return number;
    }

    /** Returns the letter shown by {@code docker diff}. */
    public String letter() {
      return letter;
    }
  }
}
