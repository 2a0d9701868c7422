package dev.swarmsim.server.kube;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The body of {@code POST /kubectl}.
 *
 * @param line the command without the word {@code kubectl}
 * @param files the client's own; empty if the command reads those of the scenario
 */
public record KubectlRequest(String line, Optional<ScenarioFiles> files) {
  /**
   * Reads a line, or JSON with the fields {@code line} and {@code files}.
   *
   * @throws IllegalArgumentException if the JSON is malformed
   */
  public static KubectlRequest of(HttpRequest request) {
    String body = request.body().strip();
    if (!body.startsWith("{")) {
      return new KubectlRequest(body.replaceFirst("^kubectl ", ""), Optional.empty());
    }
    try {
      if (Json.parseWhole(body) instanceof Map<?, ?> fields
          && fields.get("line") instanceof String line
          && fields.get("files") instanceof Map<?, ?> given
          && given.values().stream().allMatch(String.class::isInstance)) {
        var files = new TreeMap<String, String>();
        given.forEach((path, text) -> files.put((String) path, (String) text));
        return new KubectlRequest(line, Optional.of(new ScenarioFiles(files, Optional.empty())));
      }
    } catch (JsonException malformed) {
      throw new IllegalArgumentException(
          "the body is invalid JSON: " + malformed.getMessage(), malformed);
    }
    throw new IllegalArgumentException(
        "the body must be a command, or JSON such as {\"line\": \"apply -f a.yaml\", \"files\":"
            + " {\"a.yaml\": \"...\"}}");
  }
}
