package dev.swarmsim.simulator.swarm.world.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Entry;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.transport.RaftEnvelope;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeMessageTest {
  @ParameterizedTest
  @ValueSource(ints = {0, 100, 65_500})
  void raftMessageFitsExactlyIntoItsEncodedSize(int commandBytes) {
    var entry = new Entry(2, 2, new Entry.Command(ByteString.copyFrom(new byte[commandBytes])));
    var append = new Message.AppendRequest(2, new LogPosition(1, 1), List.of(entry), 1);
    var message = new NodeMessage.Raft(new RaftEnvelope(new MemberId(1), new MemberId(2), append));
    ByteBuf bytes = Unpooled.buffer();

    new NodeCodec().encode(message, bytes);

    assertTrue(message.fitsInto(bytes.readableBytes()));
    assertFalse(message.fitsInto(bytes.readableBytes() - 1));
  }
}
