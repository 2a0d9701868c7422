package dev.swarmsim.raft.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.flush.FlushConsolidationHandler;

/**
 * Sends the small frames of one turn of the event loop in one system call, and a large frame at
 * once, while its bytes are still in the processor's cache.
 */
final class MergedFlushes extends FlushConsolidationHandler {
  static final int LARGE_BYTES = 64 << 10;

  private static final int MAX_MERGED = 256;

  private boolean largeWaits;

  MergedFlushes() {
    super(MAX_MERGED, true);
  }

  @Override
  public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
    largeWaits |= message instanceof ByteBuf bytes && bytes.readableBytes() >= LARGE_BYTES;
    var _ = context.write(message, promise);
  }

  @Override
  public void flush(ChannelHandlerContext context) throws Exception {
    if (largeWaits) {
      largeWaits = false;
      context.flush();
    } else {
      super.flush(context);
    }
  }
}
