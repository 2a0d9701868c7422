package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.live.LiveWorld;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Handler that writes each request to the journal before it enters the world.
 *
 * <p>A request runs on the world's thread at a single virtual time, after all due events. Whatever
 * the wrapped handler does happens at that time or at virtual times that follow from it, so the
 * journal is enough to reproduce the session.
 */
public final class RecordingHandler implements HttpHandler {
  /** In lockstep, the time that passes for a response: more than any server's own timeout. */
  private static final long MAX_RESPONSE_NANOS = TimeUnit.MINUTES.toNanos(2);

  private final String name;
  private final HttpHandler delegate;
  private final LiveWorld world;
  private final Journal journal;

  /**
   * Wraps a handler.
   *
   * @param name endpoint name for the journal
   * @param delegate handler that produces the responses
   */
  public RecordingHandler(String name, HttpHandler delegate, LiveWorld world, Journal journal) {
    this.name = name;
    this.delegate = delegate;
    this.world = world;
    this.journal = journal;
  }

  @Override
  public CompletableFuture<HttpResponse> handle(HttpRequest request) {
    return world
        .enterAsync(stage -> {
          long number = journal.called(stage, name, request);
          world.requestEntered(number);
          CompletableFuture<HttpResponse> pending = delegate.handle(request);
          world.demand(pending::isDone, MAX_RESPONSE_NANOS);
          return pending.thenApply(response -> {
            journal.responded(number, stage, response);
            return streamed(number, request, response);
          });
        })
        // A failed or closed world rejects the task; let the handler format the error.
        .exceptionallyCompose(_ -> delegate.handle(request));
  }

  private HttpResponse streamed(long number, HttpRequest request, HttpResponse response) {
    return response instanceof HttpResponse.Streamed pieces
        ? new HttpResponse.Streamed(
            pieces.status(),
            pieces.contentType(),
            pieces.headers(),
            writer -> {
              var _ =
                  world.enter(stage -> {
                    journal.opened(number, stage);
                    var recorded = new RecordingWriter(number, writer, world, journal);
                    pieces.source().accept(recorded);
                    if (!request.flag("watch")
                        && !request.flag("follow")
                        && !request.path().endsWith("/events")) {
                      recorded.demandTime();
                    }
                    return null;
                  });
            })
        : response;
  }
}
