package dev.swarmsim.server.api;

import dev.swarmsim.simulator.engine.dockerd.Timestamps;
import java.util.Optional;

/** Parses time parameters: Unix seconds with an optional fraction. */
final class TimeParameters {

  private TimeParameters() {}

  /**
   * Returns a parameter in virtual nanoseconds; empty if it is absent.
   *
   * @throws ApiException 400 if it is not a number
   */
  static Optional<Long> parameter(EngineCall call, String name) {
    Optional<String> text = call.request().parameter(name).filter(given -> !given.isEmpty());
    return text.map(seconds ->
        Timestamps.fromUnixSeconds(seconds)
            .orElseThrow(() ->
                new ApiException(400, "invalid value for \"%s\": %s".formatted(name, seconds))));
  }
}
