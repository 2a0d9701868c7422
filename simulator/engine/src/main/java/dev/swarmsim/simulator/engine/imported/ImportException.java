package dev.swarmsim.simulator.engine.imported;

/** A swarm cannot be imported, or its file is invalid. The message is for users. */
public final class ImportException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  public ImportException(String message) {
    super(message);
  }
}
