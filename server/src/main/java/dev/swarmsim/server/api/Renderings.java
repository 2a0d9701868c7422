package dev.swarmsim.server.api;

import com.google.protobuf.Message;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.base.text.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Function;

/**
 * Caches the JSON of swarm objects. Clients poll thousands of tasks and nodes, few of which change
 * between requests. An entry is kept while any store references its object.
 */
final class Renderings {
  private final Map<Message, Json.Written> texts = new WeakHashMap<>();

  /** The latest list of each kind; never iterated. */
  private final Map<Class<?>, RenderedList> lists = new HashMap<>();

  private record RenderedList(List<?> objects, HttpResponse response) {}

  /** Returns the response for a list of objects, which is reused while none of them changes. */
  synchronized <M extends Message> HttpResponse list(List<M> objects, Function<M, ?> write) {
    if (objects.isEmpty()) {
      return Responses.ok(objects);
    }
    Class<?> kind = objects.getFirst().getClass();
    RenderedList known = lists.get(kind);
    if (known == null || !known.objects().equals(objects)) {
      known =
          new RenderedList(
              objects, Responses.ok(objects.stream().map(object -> of(object, write)).toList()));
      lists.put(kind, known);
    }
    return known.response();
  }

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
