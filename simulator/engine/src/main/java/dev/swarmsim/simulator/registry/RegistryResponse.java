package dev.swarmsim.simulator.registry;

import dev.swarmsim.simulator.json.Json;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * An HTTP response of a registry.
 *
 * @param body as {@link dev.swarmsim.simulator.archive.FileContent}; also set for HEAD
 */
public record RegistryResponse(int status, SortedMap<String, String> headers, String body) {
  static final String DIGEST = "Docker-Content-Digest";

  static RegistryResponse empty(int status) {
    return new RegistryResponse(status, new TreeMap<>(), "");
  }

  static RegistryResponse of(int status, String contentType, String body) {
    return new RegistryResponse(status, new TreeMap<>(Map.of("Content-Type", contentType)), body);
  }

  static RegistryResponse json(int status, Object tree) {
    return of(status, "application/json; charset=utf-8", Json.compact(tree) + "\n");
  }

  RegistryResponse with(String header, String value) {
    var all = new TreeMap<>(headers);
    all.put(header, value);
    return new RegistryResponse(status, all, body);
  }
}
