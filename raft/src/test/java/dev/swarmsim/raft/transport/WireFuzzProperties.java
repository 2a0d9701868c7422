package dev.swarmsim.raft.transport;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/**
 * Fuzzes the bytes that a peer may send. {@code -Draft.transport.fuzz.rounds=N} multiplies the
 * rounds for each seed by N.
 */
class WireFuzzProperties {
  private static final int ROUNDS = Integer.getInteger("raft.transport.fuzz.rounds", 5);
  private static final int MAX_FRAME_BYTES = 1 << 16;

  @Property(tries = 200, seed = "20260109")
  void anyBytesAreFramesOrRejected(@ForAll long seed) {
    for (int round = 0; round < ROUNDS; round++) {
      var random = new Random(seed + round);
      byte[] bytes = new byte[random.nextInt(300)];
      random.nextBytes(bytes);
      if (bytes.length > 5 && random.nextInt(3) > 0) {
        // A frame of a known kind, whose length is right or a little wrong.
        ByteBuf frame = Unpooled.wrappedBuffer(bytes);
        frame.setInt(0, bytes.length - 4 + random.nextInt(3) - 1);
        frame.setByte(4, 1 + random.nextInt(3));
      }
      feed(bytes, random);
    }
  }

  @Property(tries = 200, seed = "20260110")
  void changedMessagesAreMessagesOrRejected(@ForAll long seed) {
    for (int round = 0; round < ROUNDS; round++) {
      var random = new Random(seed + round);
      byte[] bytes = message(random);
      for (int change = random.nextInt(4); change >= 0; change--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      }
      feed(
          random.nextInt(4) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes,
          random);
    }
  }

  /**
   * Feeds the bytes in fragments, as a network does. Invalid input must be rejected once, with the
   * right error.
   */
  private static void feed(byte[] bytes, Random random) {
    var format = new FrameFormat<>(new RaftCodec());
    var channel = new EmbeddedChannel(new FrameDecoder<>(format, MAX_FRAME_BYTES));
    int rejections = 0;
    int at = 0;
    while (at < bytes.length) {
      int end = Math.min(bytes.length, at + 1 + random.nextInt(100));
      try {
        channel.writeInbound(Unpooled.copiedBuffer(bytes, at, end - at));
      } catch (DecoderException error) {
        assertTrue(error.getCause() instanceof CorruptFrameException, () -> "" + error);
        rejections++;
      }
      at = end;
    }
    assertTrue(rejections <= 1, "refused " + rejections + " times");
    channel.releaseInbound();
    var _ = channel.close();
  }

  private static byte[] message(Random random) {
    var entries =
        List.of(
            new Entry(5, 2, new Entry.Noop()),
            new Entry(6, 2, new Entry.Command(ByteString.copyFromUtf8("x".repeat(60)))));
    Message message =
        switch (random.nextInt(3)) {
          case 0 -> new Message.AppendRequest(2, new LogPosition(4, 1), entries, 3);
          case 1 -> new Message.VoteRequest(3, new LogPosition(4, 1), random.nextBoolean());
          default -> new Message.AppendAccepted(2, 6);
        };
    ByteBuf out = Unpooled.buffer().writeInt(0);
    new FrameFormat<>(new RaftCodec())
        .encode(
            new Frame.Payload<>(new RaftEnvelope(new MemberId(1), new MemberId(2), message)), out);
    out.setInt(0, out.readableBytes() - 4);
    byte[] bytes = new byte[out.readableBytes()];
    out.readBytes(bytes);
    return bytes;
  }
}
