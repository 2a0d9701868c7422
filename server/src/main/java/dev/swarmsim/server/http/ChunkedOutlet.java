package dev.swarmsim.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Writes a chunked response body, with a limit on buffered bytes. */
final class ChunkedOutlet implements HttpAnswer.Outlet {
  private final Channel channel;
  private final int mostWaiting;
  private final Runnable afterEnd;
  private final CompletableFuture<Void> over = new CompletableFuture<>();
  private final ChannelFutureListener gone = closed -> over.complete(null);
  private final AtomicLong waiting = new AtomicLong();
  private final AtomicBoolean ended = new AtomicBoolean();

  /**
   * Creates a writer for one response.
   *
   * @param mostWaiting maximum number of bytes to buffer for a slow client
   * @param afterEnd runs on the connection's thread after the last chunk, if the connection is
   *     still open
   */
  ChunkedOutlet(Channel channel, int mostWaiting, Runnable afterEnd) {
    this.channel = channel;
    this.mostWaiting = mostWaiting;
    this.afterEnd = afterEnd;
    var unused = channel.closeFuture().addListener(gone);
  }

  @Override
  public void write(byte[] piece) {
    if (piece.length == 0 || ended.get()) {
      return;
    }
    if (waiting.addAndGet(piece.length) > mostWaiting) {
      ended.set(true);
      var unused = channel.close();
      return;
    }
    var unused =
        channel
            .writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(piece)))
            .addListener(written -> waiting.addAndGet(-piece.length));
  }

  @Override
  public void end() {
    if (ended.compareAndSet(false, true)) {
      var unused =
          channel
              .writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT)
              .addListener(
                  written -> {
                    over.complete(null);
                    var ignored = channel.closeFuture().removeListener(gone);
                    if (written.isSuccess()) {
                      afterEnd.run();
                    }
                  });
    }
  }

  @Override
  public void whenSent(HttpAnswer.Listener listener) {
    // Without an upgrade, any input belongs to the next request.
  }

  @Override
  public void whenClosed(Runnable action) {
    CompletableFuture<?> unused = over.thenRun(action);
  }
}
