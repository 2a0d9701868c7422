package dev.swarmsim.server.api;

import dev.swarmsim.simulator.dockerd.Timestamps;
import java.util.Optional;

/** Times as the API's parameters give them: seconds since 1970, perhaps with a fraction. */
final class Moments {

  private Moments() {}

  /**
   * The moment that a parameter names, in virtual nanoseconds; empty without it.
   *
   * @throws ApiException 400 if it is no number
   */
  static Optional<Long> parameter(EngineCall call, String name) {
    Optional<String> text = call.request().parameter(name).filter(given -> !given.isEmpty());
    try {
      return text.map(Double::valueOf).map(Timestamps::fromUnixSeconds);
    } catch (NumberFormatException malformed) {
      throw new ApiException(400, "invalid value for \"%s\": %s".formatted(name, text.orElse("")));
    }
  }
}
