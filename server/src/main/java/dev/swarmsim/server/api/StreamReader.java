package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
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

  /** dockerd sends this error even if the client has not attached standard output. */
  @Override
  public void notStarted(EngineException error, int exitCode) {
    new StreamReader(outlet, terminal, true, errors).printed(error.getMessage() + "\r\n", false);
    outlet.end();
  }

  @Override
  public void ended(int exitCode) {
    outlet.end();
  }
}
