package dev.swarmsim.server.client;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A streamed response on its way to the client, which can be held back or cut. Thread-safe. */
public final class OpenStream implements HttpResponse.BodyWriter {
  private static final int MAX_HELD_BYTES = 4 << 20;

  private final HttpRequest request;
  private final boolean canExpire;
  private final CompletableFuture<HttpResponse.BodyWriter> client = new CompletableFuture<>();
  private final List<Consumer<HttpResponse.BodyWriter>> held = new ArrayList<>();
  private boolean stalled;
  private boolean cut;
  private long heldBytes;
  private long writes;

  OpenStream(HttpRequest request, boolean canExpire) {
    this.request = request;
    this.canExpire = canExpire;
  }

  HttpRequest request() {
    return request;
  }

  boolean canExpire() {
    return canExpire;
  }

  /** Returns the connection, which exists once the head of the response is written. */
  CompletableFuture<HttpResponse.BodyWriter> client() {
    return client;
  }

  /** Returns how often the server has written to it. */
  public synchronized long writes() {
    return writes;
  }

  /** Returns whether it holds back data. */
  public synchronized boolean isBehind() {
    return heldBytes > 0;
  }

  synchronized void stall() {
    stalled = true;
  }

  synchronized void resume() {
    held.forEach(action -> action.accept(client.join()));
    held.clear();
    heldBytes = 0;
    stalled = false;
  }

  /** Drops what is held back and all later data, and closes the stream in the given way. */
  synchronized void cut(Consumer<HttpResponse.BodyWriter> close) {
    cut = true;
    held.clear();
    heldBytes = 0;
    var _ = client.thenAccept(close);
  }

  private synchronized void send(int bytes, Consumer<HttpResponse.BodyWriter> action) {
    if (cut) {
      return;
    }
    writes += bytes > 0 ? 1 : 0;
    if (!stalled) {
      action.accept(client.join());
    } else if (heldBytes + bytes > MAX_HELD_BYTES) {
      // A server gives up on a client that reads nothing.
      abort();
    } else {
      heldBytes += bytes;
      held.add(action);
    }
  }

  @Override
  public void write(byte[] chunk) {
    send(chunk.length, writer -> writer.write(chunk));
  }

  /** These chunks are computed as the client reads them, so they count as one byte. */
  @Override
  public void writeAll(Iterable<byte[]> chunks) {
    send(chunks.iterator().hasNext() ? 1 : 0, writer -> writer.writeAll(chunks));
  }

  @Override
  public void end() {
    send(0, HttpResponse.BodyWriter::end);
  }

  @Override
  public void abort() {
    cut(HttpResponse.BodyWriter::abort);
  }

  @Override
  public void onClose(Runnable action) {
    client.join().onClose(action);
  }

  @Override
  public void onInput(HttpResponse.InputListener listener) {
    client.join().onInput(listener);
  }
}
