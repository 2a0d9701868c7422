package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.object.Tree;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Encodes the events of one API server's watches. All that get the same event share its bytes. */
final class WatchLines {
  private final Map<List<Object>, byte[]> ofLast = new HashMap<>();
  private Tree last = Tree.EMPTY;

  static byte[] line(String type, String object) {
    return ("{\"type\":\"" + type + "\",\"object\":" + object + "}\n")
        .getBytes(StandardCharsets.UTF_8);
  }

  static byte[] line(WatchEvent event, ResponseFormat format, long nowNanos) {
    return line(event.type().name(), format.object(event.object(), nowNanos));
  }

  /**
   * Returns the line of a change that is being sent to all watches. Call it on the world's thread.
   */
  byte[] shared(WatchEvent event, ResponseFormat format, long nowNanos) {
    if (!Tree.same(last, event.object())) {
      last = event.object();
      ofLast.clear();
    }
    return ofLast.computeIfAbsent(
        List.of(event.type(), format.variant(nowNanos)), _ -> line(event, format, nowNanos));
  }
}
