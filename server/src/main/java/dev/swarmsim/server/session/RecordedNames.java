package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Infers the names for ids in a {@code swarmsim session 1} journal, which did not record them.
 *
 * <p>Clients look up an object by name before they update it by id, and an update of a service,
 * secret or config contains the name. {@link RequestTranslator} handles ids that came from a
 * response.
 */
public final class RecordedNames {
  private static final Pattern OBJECT =
      Pattern.compile("(?:/v[0-9.]+)?/(services|nodes|secrets|configs|networks)/([^/]+)(/update)?");

  private final Map<String, String> names = new HashMap<>();

  /** Objects looked up by name since the last write, by endpoint and kind. */
  private final Map<String, Set<String>> lookedUp = new HashMap<>();

  private RecordedNames() {}

  /** Returns the lines with the inferred names added. */
  public static List<SessionLine> added(List<SessionLine> lines) {
    if (calls(lines).anyMatch(call -> !call.names().isEmpty())) {
      return lines;
    }
    var found = new RecordedNames();
    calls(lines).forEach(found::scan);
    return found.names.isEmpty() ? lines : lines.stream().map(found::named).toList();
  }

  private static Stream<SessionLine.Call> calls(List<SessionLine> lines) {
    return lines.stream()
        .filter(SessionLine.Call.class::isInstance)
        .map(SessionLine.Call.class::cast);
  }

  private SessionLine named(SessionLine line) {
    if (!(line instanceof SessionLine.Call call)) {
      return line;
    }
    var known = new TreeMap<String, String>();
    for (String id : ObjectNames.ids(call.request())) {
      Optional.ofNullable(names.get(id)).ifPresent(name -> known.put(id, name));
    }
    return known.isEmpty()
        ? call
        : new SessionLine.Call(call.number(), call.mark(), call.endpoint(), call.request(), known);
  }

  private void scan(SessionLine.Call call) {
    HttpRequest request = call.request();
    Matcher object = OBJECT.matcher(request.path());
    Optional<Map<?, ?>> body = body(request);
    if (object.matches()) {
      String kind = object.group(1).substring(0, object.group(1).length() - 1);
      String place = call.endpoint() + " " + kind;
      String reference = object.group(2);
      if (object.group(3) == null && !isId(reference)) {
        lookedUp.computeIfAbsent(place, _ -> new TreeSet<>()).add(kind + " " + reference);
      } else if (object.group(3) != null) {
        body.flatMap(fields -> text(fields, "Name"))
            .map(name -> kind + " " + name)
            .or(() -> lookedUp(place))
            .ifPresent(name -> names.putIfAbsent(reference, name));
      }
    }
    body.ifPresent(fields -> references(fields, call.endpoint()));
    if (!request.method().equals("GET") && !request.method().equals("HEAD")) {
      lookedUp.keySet().removeIf(place -> place.startsWith(call.endpoint() + " "));
    }
  }

  /** Returns the object that was looked up; empty if there were none or several. */
  private Optional<String> lookedUp(String place) {
    return Optional.ofNullable(lookedUp.get(place))
        .filter(all -> all.size() == 1)
        .map(all -> all.iterator().next());
  }

  private static boolean isId(String reference) {
    return reference.length() == 25 && reference.matches("[0-9a-z]*[0-9][0-9a-z]*");
  }

  private static Optional<Map<?, ?>> body(HttpRequest request) {
    if (!request.body().startsWith("{")) {
      return Optional.empty();
    }
    try {
      return Optional.of((Map<?, ?>) Json.parse(request.body()));
    } catch (JsonException malformed) {
      return Optional.empty();
    }
  }

  private static Optional<String> text(Map<?, ?> fields, String name) {
    return fields.get(name) instanceof String text && !text.isEmpty()
        ? Optional.of(text)
        : Optional.empty();
  }

  /** Collects the names of a service's secrets and configs, and of a network looked up earlier. */
  private void references(Object value, String endpoint) {
    if (value instanceof List<?> all) {
      all.forEach(one -> references(one, endpoint));
    } else if (value instanceof Map<?, ?> fields) {
      for (String kind : List.of("Secret", "Config")) {
        text(fields, kind + "ID")
            .ifPresent(id ->
                text(fields, kind + "Name")
                    .ifPresent(
                        name -> names.putIfAbsent(id, kind.toLowerCase(Locale.ROOT) + " " + name)));
      }
      text(fields, "Target")
          .filter(RecordedNames::isId)
          .ifPresent(
              id -> lookedUp(endpoint + " network").ifPresent(name -> names.putIfAbsent(id, name)));
      fields.values().forEach(one -> references(one, endpoint));
    }
  }
}
