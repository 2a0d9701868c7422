package dev.swarmsim.server.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Timeout from the first to the last byte of a request, so that a client cannot hold a connection
 * forever by sending slowly.
 */
final class RequestTimeout extends ChannelInboundHandlerAdapter {
  private final long timeoutMillis;
  private Future<?> deadline;

  RequestTimeout(long timeoutMillis) {
    this.timeoutMillis = timeoutMillis;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object bytes) {
    if (deadline == null) {
      deadline =
          context
              .executor()
              .schedule(
                  () -> {
                    var _ = context.close();
                  },
                  timeoutMillis,
                  TimeUnit.MILLISECONDS);
    }
    context.fireChannelRead(bytes);
  }

  /** Cancels the timeout when the request is complete. */
  void stop() {
    if (deadline != null) {
      deadline.cancel(false);
      deadline = null;
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    stop();
    context.fireChannelInactive();
  }
}
