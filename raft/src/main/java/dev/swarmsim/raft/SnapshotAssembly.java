package dev.swarmsim.raft;

import com.google.protobuf.ByteString;
import java.util.Optional;

/** Reassembles a snapshot from the chunks that one leader sends in order (§7). */
final class SnapshotAssembly {
  private LogPosition last = LogPosition.ORIGIN;
  private int checksum;
  private ByteString data = ByteString.EMPTY;
  private boolean corrupt;

  /**
   * Adds a chunk, or ignores it if it is not at the expected offset.
   *
   * @return the snapshot, if this chunk completed it
   */
  Optional<Snapshot> add(Message.SnapshotChunk chunk) {
    if (!chunk.last().equals(last) || chunk.checksum() != checksum) {
      last = chunk.last();
      checksum = chunk.checksum();
      data = ByteString.EMPTY;
    }
    corrupt = false;
    if (chunk.offset() != data.size()) {
      return Optional.empty();
    }
    data = data.concat(chunk.data());
    if (!chunk.done()) {
      return Optional.empty();
    }
    var whole = new Snapshot(last, chunk.configuration(), data);
    if (whole.checksum() != checksum) {
      data = ByteString.EMPTY;
      corrupt = true;
      return Optional.empty();
    }
    return Optional.of(whole);
  }

  /**
   * Returns whether the assembled snapshot failed its checksum. All chunks are then discarded, and
   * the sender must start over.
   */
  boolean corrupt() {
    return corrupt;
  }

  /** Returns the offset of the next expected chunk. */
  long next() {
    return data.size();
  }
}
