package dev.swarmsim.simulator.engine;

import dev.swarmsim.simulator.base.wording.Phrase;

/** Thrown when the daemon stops before it responds to a request. It has no stack trace. */
public final class EngineLostException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /**
   * @param hostname the node whose daemon stopped
   */
  public EngineLostException(String hostname) {
    super(Phrase.ENGINE_ENDED.with(hostname), null, true, false);
  }
}
