package dev.swarmsim.simulator.container.shell;

/** A failed file operation. The message is the command's error output. */
final class FileAccessException extends RuntimeException {
  FileAccessException(String message) {
    super(message);
  }
}
