package dev.swarmsim.simulator.container.shell;

/** An error that the real program has too. The message is the command's error output. */
public final class FileAccessException extends RuntimeException {
  public static final String NO_SUCH_FILE = "No such file or directory";
  public static final String NOT_A_DIRECTORY = "Not a directory";
  public static final String IS_A_DIRECTORY = "Is a directory";

  private final String reason;

  public FileAccessException(String message) {
    super(message);
    this.reason = "";
  }

  /** Creates the error of a system call, which each program words in its own way. */
  public FileAccessException(String path, String reason) {
    super(path + ": " + reason);
    this.reason = reason;
  }

  /** Returns the C library's text for the error; empty if the message is already worded. */
  public String reason() {
    return reason;
  }
}
