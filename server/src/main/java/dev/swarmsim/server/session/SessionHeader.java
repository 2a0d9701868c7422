package dev.swarmsim.server.session;

import dev.swarmsim.simulator.stored.Build;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.Map;

/**
 * First line of a journal: the parameters from which the world is created.
 *
 * @param seed seed of all random streams
 * @param beginsNanos start time of the world, in virtual nanoseconds
 * @param speed initial virtual seconds per real second
 * @param steps whether the scenario's steps are scheduled
 * @param build build of swarmsim that recorded the session
 * @param scenario self-contained text of the scenario
 */
public record SessionHeader(
    long seed, long beginsNanos, double speed, boolean steps, Build build, String scenario) {
  static final String FORMAT = "swarmsim session 2";

  /** Older format, without line checksums and without names for ids. */
  static final String FIRST_FORMAT = "swarmsim session 1";

  /** Returns a copy with another build. */
  public SessionHeader madeBy(Build other) {
    return new SessionHeader(seed, beginsNanos, speed, steps, other, scenario);
  }

  Map<String, Object> json() {
    return new JsonObject()
        .put("format", FORMAT)
        .put("seed", seed)
        .put("begins", beginsNanos)
        .put("speed", speed)
        .put("steps", steps)
        .put("swarmsim", build.version())
        .put("commit", build.commit())
        .put("java", build.java())
        .put("scenario", scenario)
        .build();
  }
}
