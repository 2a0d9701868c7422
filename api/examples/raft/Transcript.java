import com.google.protobuf.ByteString;
import dev.swarmsim.raft.host.SnapshotWriter;
import dev.swarmsim.raft.host.StreamingStateMachine;
import java.io.IOException;
import java.io.InputStream;

public final class Transcript implements StreamingStateMachine {
  private ByteString text = ByteString.EMPTY;

  @Override
  public ByteString apply(long index, ByteString command) {
    text = text.concat(ByteString.copyFrom(command.toByteArray()));
    return ByteString.EMPTY;
  }

  @Override
  public SnapshotWriter captureSnapshot() {
    ByteString captured = text; // Immutable. A database would open a snapshot or a read transaction here.
    return out -> captured.writeTo(out);
  }

  @Override
  public void restoreSnapshot(InputStream in) throws IOException {
    text = ByteString.readFrom(in);
  }
}
