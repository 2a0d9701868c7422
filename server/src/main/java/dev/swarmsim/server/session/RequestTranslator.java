package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites recorded requests for a diverged world, in which the same objects have other ids and
 * versions. A service update, for example, contains the id and the version that the client read in
 * the recorded world.
 */
final class RequestTranslator {
  private static final Pattern UPDATE =
      Pattern.compile("(?:/v[0-9.]+)?/([a-z]+)(?:/([^/]+))?/update");

  /** Maximum length of a create response; longer bodies mention more than the new object. */
  private static final int MAX_CREATE_RESPONSE_LENGTH = 400;

  private final ObjectNames names;

  /** Multiplicative inverse of 31 modulo 2^32. */
  private static final int INVERSE_OF_31 = 0xBDEF7BDF;

  /** Ids in recorded requests, by their {@link String#hashCode}. */
  private final Map<Integer, Set<String>> recorded = new HashMap<>();

  /** Current id for each recorded id that was recovered from a response. */
  private final NavigableMap<String, String> created = new TreeMap<>();

  RequestTranslator(ObjectNames names, List<SessionLine> lines) {
    this.names = names;
    for (SessionLine line : lines) {
      if (line instanceof SessionLine.Call call) {
        for (String id : ObjectNames.ids(call.request())) {
          recorded.computeIfAbsent(id.hashCode(), _ -> new TreeSet<>()).add(id);
        }
      }
    }
  }

  /** Returns the equivalent request for the current world. */
  HttpRequest translate(Exchange exchange) {
    SessionLine.Call call = exchange.call();
    HttpRequest request = call.request();
    if (exchange.isControl()) {
      return control(exchange);
    }
    SortedMap<String, String> ids = ids(call);
    Map<String, List<String>> query = new LinkedHashMap<>();
    request
        .query()
        .forEach((name, values) ->
            query.put(
                name, values.stream().map(value -> ObjectNames.replace(value, ids)).toList()));
    String path = ObjectNames.replace(request.path(), ids);
    Matcher update = UPDATE.matcher(path);
    if (exchange.succeeded() && update.matches()) {
      OptionalLong version = names.version(update.group(1), update.group(2));
      version.ifPresent(now -> query.put("version", List.of(Long.toString(now))));
    }
    return new HttpRequest(
        request.method(), path, query, request.headers(), ObjectNames.replace(request.body(), ids));
  }

  /** Makes a step target the same machines as in the recording. */
  private HttpRequest control(Exchange exchange) {
    HttpRequest request = exchange.call().request();
    String body =
        exchange
            .response()
            .flatMap(SessionLine.Response::step)
            .filter(step -> LineOutcome.named(step).isEmpty())
            .orElseGet(() -> ObjectNames.replace(request.body(), ids(exchange.call())));
    return new HttpRequest(
        request.method(), request.path(), request.query(), request.headers(), body);
  }

  private SortedMap<String, String> ids(SessionLine.Call call) {
    var ids = new TreeMap<String, String>();
    for (String id : ObjectNames.ids(call.request())) {
      String whole = created.ceilingKey(id);
      if (whole != null && whole.startsWith(id)) {
        ids.put(id, created.get(whole));
      } else if (call.names().containsKey(id)) {
        names.id(call.names().get(id)).ifPresent(now -> ids.put(id, now));
      }
    }
    ids.entrySet().removeIf(id -> id.getKey().equals(id.getValue()));
    return ids;
  }

  /**
   * Maps the recorded id of a created object to its current id. The recording has only the length
   * and {@link String#hashCode} of the response. That hash is linear, so its difference from the
   * current one yields the hash of the recorded id.
   */
  void responded(Exchange exchange, HttpResponse now) {
    if (!exchange.succeeded()
        || !(now instanceof HttpResponse.Complete whole)
        || whole.body().length() > MAX_CREATE_RESPONSE_LENGTH) {
      return;
    }
    String body = whole.body();
    int difference = exchange.response().orElseThrow().digest().sum() - body.hashCode();
    for (String id : ObjectNames.ids(new HttpRequest("", "", Map.of(), Map.of(), body))) {
      int shifted = difference;
      for (int after = body.length() - body.indexOf(id) - id.length(); after > 0; after--) {
        shifted *= INVERSE_OF_31;
      }
      recorded.getOrDefault(id.hashCode() + shifted, Set.of()).stream()
          .filter(old -> old.length() == id.length())
          .forEach(old -> created.putIfAbsent(old, id));
    }
  }
}
