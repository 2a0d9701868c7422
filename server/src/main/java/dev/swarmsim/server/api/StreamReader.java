package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.engine.EngineException;
import dev.swarmsim.simulator.engine.ExecReader;
import java.nio.charset.StandardCharsets;

/**
 * Forwards the output of a process to a client.
 *
 * @param terminal whether the output is raw instead of framed
 * @param output whether to forward standard output
 * @param errors whether to forward standard error
 */
record StreamReader(
    HttpResponse.BodyWriter outlet, boolean terminal, boolean output, boolean errors)
    implements ExecReader {
  @Override
  public void printed(String text, boolean error) {
    if (error ? errors : output) {
      outlet.write(terminal ? text.getBytes(StandardCharsets.UTF_8) : Frames.of(text, error));
    }
  }

  @Override
  public void notStarted(EngineException error, int exitCode) {
    fail(error.getMessage());
  }

  /** Ends the stream with an error, which dockerd sends even if no output is attached. */
  void fail(String error) {
    new StreamReader(outlet, terminal, true, errors).printed(error + "\r\n", false);
    outlet.end();
  }

  @Override
  public void lacked(Gap gap) {
    if (gap.stops()) {
      // A terminal has one stream for both.
      printed("swarmsim: " + gap.sentence() + (terminal ? "\r\n" : "\n"), !terminal);
    }
  }

  @Override
  public void ended(int exitCode) {
    outlet.end();
  }
}
