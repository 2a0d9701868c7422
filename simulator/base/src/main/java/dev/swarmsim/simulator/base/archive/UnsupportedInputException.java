package dev.swarmsim.simulator.base.archive;

import java.io.IOException;

/** Input that may be intact, but exceeds a limit or has a format that swarmsim cannot read. */
public final class UnsupportedInputException extends IOException {
  private static final long serialVersionUID = 1L;

  public UnsupportedInputException(String message) {
    super(message);
  }
}
