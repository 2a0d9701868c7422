package dev.swarmsim.server.http;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/**
 * Holds back the first output of an upgraded connection briefly, as the start of a real process
 * does. Clients such as docker-py lose output that arrives together with the response's head.
 */
final class FirstFlushDelay extends ChannelOutboundHandlerAdapter {
  private static final long DELAY_MILLIS = 40;

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    var _ =
        context
            .executor()
            .schedule(
                () -> {
                  if (!context.isRemoved()) {
                    // A completed write may start the next one, whose flush must get through.
                    context.pipeline().remove(this).flush();
                  }
                },
                DELAY_MILLIS,
                TimeUnit.MILLISECONDS);
  }

  @Override
  public void flush(ChannelHandlerContext context) {
    // The timer flushes.
  }
}
