package dev.swarmsim.server.api;

import com.google.protobuf.Message;
import dev.swarmsim.simulator.json.Json;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * Caches the JSON of swarm objects. Clients poll thousands of tasks and nodes, few of which change
 * between requests. An entry is kept while any store references its object.
 */
final class Renderings {
  private final Map<Message, Json.Written> texts = new WeakHashMap<>();

  /**
   * Returns the JSON of an object.
   *
   * @param write builds the tree; must be the same function for all objects of a kind
   */
  synchronized <M extends Message> Json.Written of(M object, Function<M, ?> write) {
    Json.Written known = texts.get(object);
    if (known == null) {
      known = Json.written(write.apply(object));
      texts.put(object, known);
    }
    return known;
  }
}
