package dev.swarmsim.simulator.container.shell;

/** Thrown when a script ends inside a quote or an incomplete command. */
final class IncompleteScriptException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  IncompleteScriptException(String text) {
    super("unexpected end of file: " + text.strip());
  }
}
