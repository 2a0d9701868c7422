package dev.swarmsim.raft.transport;

import com.google.protobuf.CodedOutputStream;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.wire.WireMessage;
import java.io.IOException;
import java.io.UncheckedIOException;

/** An append request with its bytes, so that a leader encodes a batch once for all followers. */
final class EncodedAppend implements WireBody {
  private final Message.AppendRequest request;
  private final byte[] bytes;

  EncodedAppend(Message.AppendRequest request) {
    var body = new AppendBody(request);
    this.request = request;
    this.bytes = new byte[body.size()];
    try {
      var out = CodedOutputStream.newInstance(bytes);
      body.write(out);
      out.checkNoSpaceLeft();
    } catch (IOException impossible) {
      throw new UncheckedIOException("message exceeds its computed size", impossible);
    }
  }

  boolean encodes(Message.AppendRequest other) {
    return request.previous().equals(other.previous())
        && request.commit() == other.commit()
        && request.entries().equals(other.entries());
  }

  @Override
  public int field() {
    return WireMessage.APPEND_REQUEST_FIELD_NUMBER;
  }

  @Override
  public int size() {
    return bytes.length;
  }

  @Override
  public void write(CodedOutputStream out) throws IOException {
    out.writeRawBytes(bytes);
  }
}
