package dev.swarmsim.raft.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.WriteBufferWaterMark;

/** Sets up channel pipelines, identically for real and simulated networks. */
final class Pipelines {
  /** Above 8 MiB of unsent bytes a peer's messages are dropped, until it has read half of them. */
  private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(4 << 20, 8 << 20);

  private Pipelines() {}

  /**
   * Installs framing, the codec and a final handler for messages and errors.
   *
   * @param maxFrameBytes maximum frame size, excluding the length prefix
   */
  static <M> void install(
      Channel channel,
      ByteBufAllocator allocator,
      WireCodec<M> codec,
      int maxFrameBytes,
      ChannelHandler last) {
    channel
        .config()
        .setAllocator(allocator)
        .setWriteBufferWaterMark(WATER_MARK)
        // The switchboard enforces the connect timeout, including the handshake.
        .setConnectTimeoutMillis(0);
    var format = new FrameFormat<>(codec);
    channel
        .pipeline()
        .addLast("decoder", new FrameDecoder<>(format, maxFrameBytes))
        .addLast("encoder", new FrameEncoder<>(format, maxFrameBytes))
        .addLast("node", last);
  }
}
