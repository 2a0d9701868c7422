package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpAnswer;
import dev.swarmsim.server.live.LiveWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Writes a streamed response and records it in the journal. Confined to the world's thread; a
 * disconnect is posted to that thread, so that it gets a virtual time.
 */
final class SessionOutlet implements HttpAnswer.Outlet {
  private static final int OK = 200;

  private final long number;
  private final HttpAnswer.Outlet outside;
  private final LiveWorld world;
  private final Journal journal;
  private final List<Runnable> whenClosed = new ArrayList<>();
  private Print streamed = new Print(OK, 0, 0);
  private boolean ended;
  private boolean gone;

  SessionOutlet(long number, HttpAnswer.Outlet outside, LiveWorld world, Journal journal) {
    this.number = number;
    this.outside = outside;
    this.world = world;
    this.journal = journal;
    outside.whenClosed(this::closed);
  }

  /** Called on the connection's thread. */
  private void closed() {
    CompletableFuture<?> unused =
        world.ask(
            stage -> {
              journal.gone(number, stage, ended ? Optional.empty() : Optional.of(streamed));
              gone = true;
              whenClosed.forEach(Runnable::run);
              return null;
            });
  }

  @Override
  public void write(byte[] piece) {
    if (ended || gone) {
      return;
    }
    streamed = streamed.with(piece);
    outside.write(piece);
  }

  @Override
  public void end() {
    if (ended || gone) {
      return;
    }
    ended = true;
    CompletableFuture<?> unused =
        world.ask(
            stage -> {
              journal.ended(number, stage, streamed);
              return null;
            });
    outside.end();
  }

  /** Treats client input like a request: it is written to the journal before it is handled. */
  @Override
  public void whenSent(HttpAnswer.Listener listener) {
    outside.whenSent(
        text ->
            world.await(
                stage -> {
                  journal.sent(number, stage, text);
                  return listener.sent(text).thenApply(used -> null);
                }));
  }

  @Override
  public void whenClosed(Runnable action) {
    if (gone) {
      action.run();
    } else {
      whenClosed.add(action);
    }
  }
}
