package dev.swarmsim.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class MergedFlushesTest {
  private final EmbeddedChannel channel = new EmbeddedChannel(new MergedFlushes());

  @Test
  void smallRepliesWaitForTheEndOfTheRead() {
    channel.pipeline().fireChannelRead("request");
    send(10);
    send(10);
    assertEquals(0, channel.outboundMessages().size());

    channel.pipeline().fireChannelReadComplete();

    assertEquals(2, channel.outboundMessages().size());
  }

  @Test
  void largeFrameGoesAtOnceWithThoseBeforeItButNotThoseAfterIt() {
    channel.pipeline().fireChannelRead("request");

    send(10);
    send(MergedFlushes.LARGE_BYTES);
    send(10);

    assertEquals(2, channel.outboundMessages().size());
  }

  private void send(int bytes) {
    var _ = channel.pipeline().writeAndFlush(Unpooled.wrappedBuffer(new byte[bytes]));
  }
}
