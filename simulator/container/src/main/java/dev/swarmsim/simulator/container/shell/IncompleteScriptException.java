package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.wording.Phrase;

/** Thrown when a script ends inside a quote or an incomplete command. */
final class IncompleteScriptException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  IncompleteScriptException(String text) {
    super(Phrase.SHELL_END.with(text.strip()));
  }
}
