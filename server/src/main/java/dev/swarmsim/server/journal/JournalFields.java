package dev.swarmsim.server.journal;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.session.ResponseDigest;
import dev.swarmsim.server.session.SessionException;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.server.session.SessionLine;
import dev.swarmsim.server.session.TracePosition;
import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Parser for one journal line; {@link SessionLine} describes the format. */
record JournalFields(long number, Map<?, ?> values) {
  JournalFields(long number, String text) throws SessionException {
    this(number, object(number, text));
  }

  private static Map<?, ?> object(long number, String text) throws SessionException {
    try {
      if (Json.parseWhole(text) instanceof Map<?, ?> fields) {
        return fields;
      }
    } catch (JsonException malformed) {
      throw new SessionException(number, "invalid JSON: " + malformed.getMessage());
    }
    throw new SessionException(number, "expected a JSON object");
  }

  SessionHeader header() throws SessionException {
    Object format = values.get("format");
    boolean firstFormat = SessionHeader.FIRST_KUBERNETES_FORMAT.equals(format);
    boolean kubernetes = firstFormat || SessionHeader.KUBERNETES_FORMAT.equals(format);
    if (!kubernetes
        && !SessionHeader.FORMAT.equals(format)
        && !SessionHeader.FIRST_FORMAT.equals(format)) {
      throw new SessionException(
          number, "not a session journal: expected the format \"" + SessionHeader.FORMAT + "\"");
    }
    return new SessionHeader(
        integer("seed"),
        integer("begins"),
        values.get("speed") instanceof Number speed ? speed.doubleValue() : 1,
        Boolean.TRUE.equals(values.get("steps")),
        new Build(
            text("swarmsim"),
            values.get("commit") instanceof String commit ? commit : "",
            text("java")),
        text("scenario"),
        kubernetes
            ? Optional.of(
                new SessionHeader.Kubernetes(
                    Boolean.TRUE.equals(values.get("cloud")),
                    firstFormat,
                    values.containsKey("podSecurity"),
                    values.containsKey("shell")))
            : Optional.empty());
  }

  SessionLine line() throws SessionException {
    if (values.containsKey("call")) {
      return new SessionLine.Call(
          integer("call"), mark(), text("door"), request(), new TreeMap<>(texts("names")));
    } else if (values.containsKey("answer")) {
      return new SessionLine.Response(integer("answer"), integer("at"), digest(), optional("step"));
    } else if (values.containsKey("opened")) {
      return new SessionLine.Opened(integer("opened"), mark());
    } else if (values.containsKey("sent")) {
      return new SessionLine.Sent(integer("sent"), mark(), optional("text"));
    } else if (values.containsKey("ended")) {
      return new SessionLine.Ended(integer("ended"), integer("at"), digest());
    } else if (values.containsKey("gone")) {
      Optional<ResponseDigest> digest =
          values.containsKey("status") ? Optional.of(digest()) : Optional.empty();
      return new SessionLine.Disconnected(integer("gone"), mark(), digest);
    } else if (values.containsKey("passed")) {
      return new SessionLine.Checkpoint(mark());
    } else if (values.containsKey("closed")) {
      return new SessionLine.Closed(mark());
    } else if (values.containsKey("failed")) {
      return new SessionLine.Failed(mark(), text("failed"));
    } else if (values.containsKey("full")) {
      return new SessionLine.Full(mark());
    }
    throw new SessionException(number, "unknown kind of line, with the fields " + values.keySet());
  }

  private TracePosition mark() throws SessionException {
    return new TracePosition(integer("at"), integer("events"), text("hash"));
  }

  private ResponseDigest digest() throws SessionException {
    return new ResponseDigest((int) integer("status"), integer("length"), (int) integer("sum"));
  }

  private HttpRequest request() throws SessionException {
    Map<String, List<String>> query = new LinkedHashMap<>();
    for (Map.Entry<?, ?> entry : map("query").entrySet()) {
      List<?> all = entry.getValue() instanceof List<?> list ? list : List.of(entry.getValue());
      query.put(entry.getKey().toString(), all.stream().map(String::valueOf).toList());
    }
    return new HttpRequest(
        text("method"),
        text("path"),
        query,
        texts("headers"),
        values.get("body") instanceof String body ? body : "");
  }

  private Optional<String> optional(String name) throws SessionException {
    return values.containsKey(name) ? Optional.of(text(name)) : Optional.empty();
  }

  private Map<String, String> texts(String name) {
    Map<String, String> texts = new LinkedHashMap<>();
    map(name).forEach((key, value) -> texts.put(key.toString(), value.toString()));
    return texts;
  }

  private Map<?, ?> map(String name) {
    return values.get(name) instanceof Map<?, ?> map ? map : Map.of();
  }

  private long integer(String name) throws SessionException {
    if (values.get(name) instanceof Long found) {
      return found;
    }
    throw new SessionException(number, "\"" + name + "\" must be an integer");
  }

  private String text(String name) throws SessionException {
    if (values.get(name) instanceof String found) {
      return found;
    }
    throw new SessionException(number, "\"" + name + "\" must be a string");
  }
}
