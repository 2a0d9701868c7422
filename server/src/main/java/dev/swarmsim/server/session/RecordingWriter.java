package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Writes a streamed response and records it in the journal. Confined to the world's thread; a
 * disconnect is posted to that thread, so that it gets a virtual time.
 */
final class RecordingWriter implements HttpResponse.BodyWriter {
  private static final int OK = 200;
  private static final long MAX_STREAM_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final long number;
  private final HttpResponse.BodyWriter delegate;
  private final LiveWorld world;
  private final Journal journal;
  private final List<Runnable> closeListeners = new ArrayList<>();
  private ResponseDigest streamed = new ResponseDigest(OK, 0, 0);
  private boolean ended;
  private boolean disconnected;

  RecordingWriter(long number, HttpResponse.BodyWriter delegate, LiveWorld world, Journal journal) {
    this.number = number;
    this.delegate = delegate;
    this.world = world;
    this.journal = journal;
    delegate.onClose(this::closed);
  }

  /** In lockstep, lets time pass until the stream ends. */
  void demandTime() {
    world.demand(() -> ended || disconnected, MAX_STREAM_NANOS);
  }

  /** Called on the connection's thread. */
  private void closed() {
    var _ =
        world.enter(stage -> {
          journal.disconnected(number, stage, ended ? Optional.empty() : Optional.of(streamed));
          disconnected = true;
          closeListeners.forEach(Runnable::run);
          return null;
        });
  }

  @Override
  public void write(byte[] chunk) {
    if (ended || disconnected) {
      return;
    }
    streamed = streamed.with(chunk);
    delegate.write(chunk);
  }

  @Override
  public void writeAll(Iterable<byte[]> chunks) {
    if (!ended && !disconnected) {
      chunks.forEach(chunk -> streamed = streamed.with(chunk));
      delegate.writeAll(chunks);
    }
  }

  @Override
  public void end() {
    if (ended || disconnected) {
      return;
    }
    ended = true;
    var _ =
        world.enter(stage -> {
          journal.ended(number, stage, streamed);
          return null;
        });
    delegate.end();
  }

  /** Treats client input like a request: it is written to the journal before it is handled. */
  @Override
  public void onInput(HttpResponse.InputListener listener) {
    delegate.onInput(text ->
        world.enterAsync(stage -> {
          journal.sent(number, stage, text);
          demandTime();
          return listener.receive(text).thenApply(_ -> null);
        }));
  }

  @Override
  public void onClose(Runnable action) {
    if (disconnected) {
      action.run();
    } else {
      closeListeners.add(action);
    }
  }
}
