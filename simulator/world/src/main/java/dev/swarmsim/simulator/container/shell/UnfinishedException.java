package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.phrase.Phrase;

/** Thrown when a script ends inside a quote or an incomplete command. */
final class UnfinishedException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  UnfinishedException(String text) {
    super(Phrase.SHELL_END.with(text.strip()));
  }
}
