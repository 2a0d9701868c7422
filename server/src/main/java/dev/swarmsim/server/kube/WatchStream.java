package dev.swarmsim.server.kube;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.apiserver.WatchCache;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.kube.plane.ApiServerProcess;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The response to a watch: a line of JSON, or a message of a WebSocket, for each event, until its
 * timeout or the end of its server.
 */
final class WatchStream implements WatchCache.Subscriber {
  private static final long DEFAULT_SECONDS = 1800;

  private final ApiServerProcess process;
  private final ResponseFormat format;
  private final WatchLines lines;
  private final HttpResponse.BodyWriter writer;
  private final List<Runnable> onEnd = new ArrayList<>();

  /** Present while the cache reports the past changes. */
  private Optional<List<WatchEvent>> past = Optional.empty();

  private WatchStream(
      ApiServerProcess process,
      ResponseFormat format,
      WatchLines lines,
      HttpResponse.BodyWriter writer) {
    this.lines = lines;
    this.process = process;
    this.format = format;
    this.writer = writer;
  }

  /** Returns the response, once the server's cache is recent enough for the request. */
  static HttpResponse open(
      ApiServerProcess process,
      WatchLines lines,
      HttpRequest http,
      ResourcePath path,
      ApiRequest request) {
    ObjectFilter filter = ObjectFilter.of(request);
    long after = request.numberOption("resourceVersion");
    long seconds = request.numberOption("timeoutSeconds");
    var format = new ResponseFormat(http, path);
    Consumer<HttpResponse.BodyWriter> source =
        writer -> {
          var stream = new WatchStream(process, format, lines, writer);
          writer.onClose(stream::release);
          stream.onEnd.add(process.onExit(stream::end));
          process.serve(server -> {
            stream.onEnd.add(
                process
                    .timers()
                    .after(Times.seconds(seconds == 0 ? DEFAULT_SECONDS : seconds), stream::end));
            stream.start(
                server.watchCache(),
                filter,
                after,
                http.parameter("sendInitialEvents").isPresent()
                    ? http.flag("sendInitialEvents")
                    : after == 0,
                http.flag("sendInitialEvents"));
          });
        };
    return ResponseFormat.withWarnings(response(http, source), format.warnings());
  }

  /** Returns a stream of events in the protocol that the client has asked for. */
  static HttpResponse response(HttpRequest http, Consumer<HttpResponse.BodyWriter> source) {
    return WebSocketUpgrade.isRequested(http)
        ? WebSocketUpgrade.accept(http, source)
        : new HttpResponse.Streamed(200, "application/json", source);
  }

  private void start(
      WatchCache cache, ObjectFilter filter, long after, boolean listsFirst, boolean marksEnd) {
    if (listsFirst) {
      writeAll(
          cache
              .objects()
              .matching(filter)
              .map(object -> new WatchEvent(WatchEvent.Type.ADDED, object))
              .toList());
    }
    if (marksEnd) {
      write(
          "BOOKMARK",
          format
              .empty()
              .with("metadata.resourceVersion", Long.toString(cache.revision()))
              .withAnnotation("k8s.io/initial-events-end", "true")
              .toString());
    }
    try {
      past = Optional.of(new ArrayList<>());
      onEnd.add(cache.watch(filter, listsFirst || after == 0 ? cache.revision() : after, this));
      writeAll(past.orElseThrow());
      past = Optional.empty();
    } catch (ApiError tooOld) {
      write("ERROR", tooOld.result().body().toString());
      end();
    }
  }

  @Override
  public void event(WatchEvent event) {
    past.ifPresentOrElse(
        events -> events.add(event),
        () -> writer.write(lines.shared(event, format, process.timers().dateNanos())));
  }

  /** Writes events that may be more than a connection buffers. */
  private void writeAll(List<WatchEvent> events) {
    long nowNanos = process.timers().dateNanos();
    writer.writeAll(
        () -> events.stream().map(event -> WatchLines.line(event, format, nowNanos)).iterator());
  }

  private void write(String type, String object) {
    writer.write(WatchLines.line(type, object));
  }

  @Override
  public void expired() {
    end();
  }

  private void end() {
    release();
    writer.end();
  }

  private void release() {
    onEnd.forEach(Runnable::run);
    onEnd.clear();
  }
}
