package dev.swarmsim.raft.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.api.Test;

class AppendBodyTest {
  @Test
  void bytesOfOneBatchAreNotSentForAnother() {
    var codec = new RaftCodec();
    for (RaftEnvelope sent :
        List.of(
            batch(2, 1, 0, "a"),
            batch(3, 1, 0, "a"),
            batch(3, 2, 0, "a"),
            batch(3, 2, 1, "a"),
            batch(3, 2, 1, "b"))) {
      ByteBuf bytes = Unpooled.buffer();
      codec.encode(sent, bytes);

      assertEquals(sent, codec.decode(bytes));
    }
  }

  private static RaftEnvelope batch(long to, long term, long commit, String command) {
    var entries =
        List.of(
            new Entry(1, 1, new Entry.Noop()),
            new Entry(2, 1, new Entry.Command(ByteString.copyFromUtf8(command))));
    return new RaftEnvelope(
        new MemberId(1),
        new MemberId(to),
        new Message.AppendRequest(term, LogPosition.ORIGIN, entries, commit));
  }
}
