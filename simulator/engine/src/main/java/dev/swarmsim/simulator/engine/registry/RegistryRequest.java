package dev.swarmsim.simulator.engine.registry;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * An HTTP request to a registry.
 *
 * @param authorization the {@code Authorization} header; empty for none
 * @param body as {@link dev.swarmsim.simulator.base.archive.FileContent}
 */
public record RegistryRequest(
    String method, String path, Map<String, String> query, String authorization, String body) {
  /** Creates a request from a path with an optional, URL-encoded query. */
  public static RegistryRequest of(
      String method, String target, String authorization, String body) {
    String[] parts = target.split("\\?", 2);
    var query = new TreeMap<String, String>();
    for (String parameter : (parts.length == 2 ? parts[1] : "").split("&", -1)) {
      String[] pair = parameter.split("=", 2);
      if (pair.length == 2 && !pair[1].matches("(?s).*%(?!\\p{XDigit}{2}).*")) {
        query.put(pair[0], URLDecoder.decode(pair[1], StandardCharsets.UTF_8));
      }
    }
    return new RegistryRequest(method, parts[0], query, authorization, body);
  }

  String parameter(String name) {
    return query.getOrDefault(name, "");
  }

  boolean reads() {
    return method.equals("GET") || method.equals("HEAD");
  }
}
