package dev.swarmsim.server.api;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.engine.ExecReader;
import java.nio.charset.StandardCharsets;

/**
 * Hands on what a process prints to a client.
 *
 * @param terminal whether it comes as it is, not in frames
 * @param output whether the client wants standard output
 * @param errors whether the client wants standard error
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
  public void ended(int exitCode) {
    outlet.end();
  }
}
