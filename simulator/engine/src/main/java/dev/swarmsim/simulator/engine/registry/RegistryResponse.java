package dev.swarmsim.simulator.engine.registry;

import dev.swarmsim.simulator.base.text.json.Json;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An HTTP response of a registry.
 *
 * @param body as {@link dev.swarmsim.simulator.base.archive.FileContent}; also set for HEAD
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

  /**
   * Returns status 304 instead of content that the client has already.
   *
   * @param ifNoneMatch the request's {@code If-None-Match} header; empty for none
   */
  public RegistryResponse unlessCached(String ifNoneMatch) {
    String tag = headers.get("Etag");
    if (tag == null) {
      return this;
    }
    // Blobs follow RFC 9110; for manifests, distribution compares one tag, with or without quotes.
    boolean cached =
        "application/octet-stream".equals(headers.get("Content-Type"))
            ? Stream.of(ifNoneMatch.split(",", -1))
                .map(String::strip)
                .anyMatch(List.of("*", tag, "W/" + tag)::contains)
            : ifNoneMatch.equals(tag) || ifNoneMatch.equals(headers.get(DIGEST));
    if (!cached) {
      return this;
    }
    var rest = new TreeMap<>(headers);
    rest.remove("Content-Type");
    return new RegistryResponse(304, rest, "");
  }
}
