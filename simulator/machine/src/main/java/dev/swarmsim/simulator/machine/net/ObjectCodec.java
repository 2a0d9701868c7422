package dev.swarmsim.simulator.machine.net;

import dev.swarmsim.raft.transport.WireCodec;
import io.netty.buffer.ByteBuf;
import java.util.function.Predicate;

/**
 * The codec of a protocol that has no encoding, and so runs only on {@link DirectWires}.
 *
 * @param needsReply whether a peer counts as unreachable if nothing follows a message
 */
public record ObjectCodec<M>(Predicate<M> needsReply) implements WireCodec<M> {
  @Override
  public void encode(M message, ByteBuf out) {
    throw needsDirectWire();
  }

  @Override
  public M decode(ByteBuf in) {
    throw needsDirectWire();
  }

  @Override
  public boolean awaitsReply(M message) {
    return needsReply.test(message);
  }

  private static IllegalStateException needsDirectWire() {
    return new IllegalStateException("these messages have no encoding; use the direct wire");
  }
}
