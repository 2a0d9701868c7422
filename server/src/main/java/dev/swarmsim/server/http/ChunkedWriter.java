package dev.swarmsim.server.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.LastHttpContent;
import java.util.concurrent.CompletableFuture;

/** Writes a chunked response body, with a limit on buffered bytes. */
final class ChunkedWriter implements HttpResponse.BodyWriter {
  private static final int SLICE_BYTES = 16 << 10;

  private final Channel channel;
  private final SendQueue queue;
  private final Runnable afterEnd;
  private final CompletableFuture<Void> finished = new CompletableFuture<>();
  private final ChannelFutureListener onClose = _ -> finished.complete(null);

  /**
   * Creates a writer for one response.
   *
   * @param maxBufferedBytes maximum number of bytes to buffer for a slow client
   * @param afterEnd runs on the connection's thread after the last chunk, if the connection is
   *     still open
   */
  ChunkedWriter(Channel channel, int maxBufferedBytes, SendBudget budget, Runnable afterEnd) {
    this.channel = channel;
    this.queue =
        new SendQueue(channel, maxBufferedBytes, budget, SLICE_BYTES, DefaultHttpContent::new);
    this.afterEnd = afterEnd;
    var _ = channel.closeFuture().addListener(onClose);
  }

  @Override
  public void write(byte[] chunk) {
    queue.add(chunk);
  }

  @Override
  public void writeAll(Iterable<byte[]> chunks) {
    queue.addAll(chunks);
  }

  @Override
  public void end() {
    queue.end(
        LastHttpContent.EMPTY_LAST_CONTENT,
        written -> {
          finished.complete(null);
          var _ = channel.closeFuture().removeListener(onClose);
          if (written.isSuccess()) {
            afterEnd.run();
          }
        });
  }

  @Override
  public void abort() {
    queue.abort();
  }

  @Override
  public void onInput(HttpResponse.InputListener listener) {
    // Without an upgrade, any input belongs to the next request.
  }

  @Override
  public void onClose(Runnable action) {
    var _ = finished.thenRun(action);
  }
}
