package dev.swarmsim.server.http;

import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** HTTP response: complete, streamed, or a closed connection. */
public sealed interface HttpAnswer {
  /** Returns the status code: 200 to 599, or 101 for an upgrade. */
  int status();

  /**
   * Response with a complete body.
   *
   * @param headers written sorted by name, as dockerd does
   */
  record Whole(int status, String contentType, Map<String, String> headers, String body)
      implements HttpAnswer {
    public Whole {
      headers = Collections.unmodifiableMap(new TreeMap<>(headers));
    }
  }

  /**
   * Response with a streamed body.
   *
   * @param source called on the connection's thread to start writing the body
   */
  record Pieces(
      int status, String contentType, Map<String, String> headers, Consumer<Outlet> source)
      implements HttpAnswer {
    public Pieces {
      headers = Collections.unmodifiableMap(new TreeMap<>(headers));
    }

    /** Creates a streamed response without extra headers. */
    public Pieces(int status, String contentType, Consumer<Outlet> source) {
      this(status, contentType, Map.of(), source);
    }
  }

  /** Closes the connection without a response, like a daemon that has stopped. */
  record HangUp() implements HttpAnswer {
    @Override
    public int status() {
      return 500;
    }
  }

  /** Returns the result that closes the connection without a response. */
  static HttpAnswer hangUp() {
    return new HangUp();
  }

  /** Writer for a streamed body. Thread-safe. */
  interface Outlet {
    /** Writes a chunk. A client that reads too slowly is disconnected, which bounds the buffer. */
    void write(byte[] chunk);

    /** Ends the body. */
    void end();

    /** Registers a callback that runs when the connection closes or the body ends. */
    void whenClosed(Runnable action);

    /** Registers a callback for client input on an upgraded connection. */
    void whenSent(Listener listener);
  }

  /** Callback for client input on an upgraded connection. */
  interface Listener {
    /**
     * Receives input.
     *
     * @param text empty at the end of input
     * @return completes when the input is consumed; reading pauses while too much is unconsumed
     */
    CompletableFuture<?> sent(Optional<String> text);
  }

  /** Returns a copy with additional headers; existing headers take precedence. */
  default HttpAnswer with(Map<String, String> more) {
    return switch (this) {
      case Whole complete ->
          new Whole(
              complete.status, complete.contentType, merge(more, complete.headers), complete.body);
      case Pieces streamed ->
          new Pieces(
              streamed.status,
              streamed.contentType,
              merge(more, streamed.headers),
              streamed.source);
      case HangUp gone -> gone;
    };
  }

  private static Map<String, String> merge(Map<String, String> more, Map<String, String> own) {
    var all = new TreeMap<>(more);
    all.putAll(own);
    return all;
  }

  /** Returns a JSON response, terminated by a line feed as in dockerd. */
  static HttpAnswer json(int status, String json) {
    return new Whole(status, "application/json", Map.of(), json + "\n");
  }

  /** Returns a plain-text response. */
  static HttpAnswer text(int status, String text) {
    return new Whole(status, "text/plain; charset=utf-8", Map.of(), text);
  }

  /** Returns a response without a body. */
  static HttpAnswer empty(int status) {
    return new Whole(status, "", Map.of(), "");
  }
}
