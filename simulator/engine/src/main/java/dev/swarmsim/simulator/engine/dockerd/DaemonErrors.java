package dev.swarmsim.simulator.engine.dockerd;

import dev.swarmsim.simulator.engine.EngineException;

/** Creates errors with the HTTP status that dockerd gives them (moby, errdefs). */
final class DaemonErrors {
  private DaemonErrors() {}

  static EngineException invalid(String message) {
    return new EngineException(400, message);
  }

  static EngineException forbidden(String message) {
    return new EngineException(403, message);
  }

  static EngineException notFound(String message) {
    return new EngineException(404, message);
  }

  /** Status 500, which dockerd also returns for user errors that it does not classify. */
  static EngineException unclassified(String message) {
    return new EngineException(500, message);
  }

  static EngineException invalidFilter(String filter) {
    return invalid("Invalid filter '" + filter + "'");
  }
}
