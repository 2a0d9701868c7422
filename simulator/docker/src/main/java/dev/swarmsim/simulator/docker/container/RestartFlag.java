package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.docker.command.DockerException;
import java.util.Map;

/**
 * Parses {@code --restart}: a policy, optionally with a colon and the maximum number of retries.
 */
final class RestartFlag {
  private RestartFlag() {}

  /** Returns the {@code RestartPolicy} object of the API. */
  static Map<String, Object> json(String flag) {
    String[] parts = flag.split(":", 2);
    if (parts.length > 1 && !parts[1].matches("-?\\d{1,9}")) {
      throw DockerException.refusal(
          "invalid restart policy format: maximum retry count must be an integer");
    }
    return new JsonObject()
        .put("Name", parts[0])
        .put("MaximumRetryCount", parts.length > 1 ? Long.parseLong(parts[1]) : 0L)
        .build();
  }
}
