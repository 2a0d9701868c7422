package dev.swarmsim.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** Writes raw bytes to an upgraded connection, with a limit on buffered bytes. */
final class RawOutlet implements HttpAnswer.Outlet {
  private final Channel channel;
  private final int mostWaiting;
  private final Incoming incoming;
  private final AtomicLong waiting = new AtomicLong();
  private final AtomicBoolean ended = new AtomicBoolean();

  /**
   * Creates a writer for one connection.
   *
   * @param mostWaiting maximum number of bytes to buffer for a slow client
   * @param incoming the client's input
   */
  RawOutlet(Channel channel, int mostWaiting, Incoming incoming) {
    this.incoming = incoming;
    this.channel = channel;
    this.mostWaiting = mostWaiting;
  }

  @Override
  public void write(byte[] piece) {
    if (ended.get()) {
      return;
    }
    if (waiting.addAndGet(piece.length) > mostWaiting) {
      ended.set(true);
      var unused = channel.close();
      return;
    }
    var unused =
        channel
            .writeAndFlush(Unpooled.wrappedBuffer(piece))
            .addListener(written -> waiting.addAndGet(-piece.length));
  }

  @Override
  public void end() {
    if (ended.compareAndSet(false, true)) {
      var unused =
          channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }
  }

  @Override
  public void whenSent(HttpAnswer.Listener listener) {
    incoming.tell(listener);
  }

  @Override
  public void whenClosed(Runnable action) {
    var unused = channel.closeFuture().addListener(closed -> action.run());
  }
}
