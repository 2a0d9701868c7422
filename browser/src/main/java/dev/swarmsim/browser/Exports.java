package dev.swarmsim.browser;

import dev.swarmsim.browser.batch.BatchRunner;
import org.teavm.jso.JSExport;

/** The functions that the JavaScript module exports. Only code that they reach is compiled. */
public final class Exports {
  private static final BatchRunner BATCH = new BatchRunner();

  private Exports() {}

  /** See {@link BatchRunner#execute}. */
  @JSExport
  public static String batch(String request) {
    return BATCH.execute(request);
  }
}
