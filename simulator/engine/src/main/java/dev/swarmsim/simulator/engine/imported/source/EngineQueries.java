package dev.swarmsim.simulator.engine.imported.source;

import java.io.IOException;

/** Read access to an Engine API. It offers no way to send anything but GET. */
@FunctionalInterface
public interface EngineQueries {
  /** The status and body of a response. */
  record Result(int status, String body) {}

  /** Sends a GET request. */
  Result get(String path) throws IOException;
}
