package dev.swarmsim.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;

/** Writes raw bytes to an upgraded connection, with a limit on buffered bytes. */
final class RawWriter implements HttpResponse.BodyWriter {
  private final Channel channel;
  private final SendQueue queue;
  private final RawInput input;

  /**
   * Creates a writer for one connection.
   *
   * @param maxBufferedBytes maximum number of bytes to buffer for a slow client
   * @param input the client's input
   */
  RawWriter(Channel channel, int maxBufferedBytes, SendBudget budget, RawInput input) {
    this.input = input;
    this.channel = channel;
    // A chunk may be a message of a WebSocket, so it is not sliced.
    this.queue =
        new SendQueue(channel, maxBufferedBytes, budget, Integer.MAX_VALUE, bytes -> bytes);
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
    queue.end(Unpooled.EMPTY_BUFFER, ChannelFutureListener.CLOSE);
  }

  @Override
  public void abort() {
    queue.abort();
  }

  @Override
  public void onInput(HttpResponse.InputListener listener) {
    input.subscribe(listener);
  }

  @Override
  public void onClose(Runnable action) {
    var _ = channel.closeFuture().addListener(_ -> action.run());
  }
}
