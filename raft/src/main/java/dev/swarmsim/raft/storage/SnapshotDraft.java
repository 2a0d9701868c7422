package dev.swarmsim.raft.storage;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.LogPosition;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.zip.CRC32C;

/**
 * A snapshot file that is being written. It becomes a snapshot only in {@link #commit}. Errors are
 * {@link DiskException}. Not thread-safe.
 */
public final class SnapshotDraft implements AutoCloseable {
  private static final int BLOCK_BYTES = 256 << 10;

  /** Syncs are frequent, because the log's next sync may have to wait for all unsynced data. */
  private static final int SYNC_BYTES = 1 << 20;

  private final Disk disk;
  private final String directory;
  private final String path;
  private final LogPosition last;
  private final byte[] head;
  private final int dataOffset;
  private final DiskFile file;
  private final CRC32C crc = new CRC32C();
  private byte[] block = new byte[0];
  private int buffered;
  private long written;
  private long synced;

  /** Set during each write and sync, and so for good after one has failed. */
  private boolean broken;

  SnapshotDraft(
      Disk disk, String directory, String name, LogPosition last, Configuration configuration) {
    this.disk = disk;
    this.directory = directory;
    this.path = directory + "/" + name;
    this.last = last;
    this.head = SnapshotFile.head(last, configuration);
    this.dataOffset = SnapshotFile.STREAMED_PREFIX_BYTES + head.length;
    this.file = disk.open(path);
  }

  /** Returns the number of data bytes so far. */
  public long size() {
    return written + buffered;
  }

  /**
   * Returns a buffered stream that appends data. Closing it does nothing.
   *
   * @param progress receives the size of each full block, and may block or throw
   */
  public OutputStream stream(IntConsumer progress) {
    return new OutputStream() {
      @Override
      public void write(int value) {
        makeRoom(progress);
        block[buffered++] = (byte) value;
      }

      @Override
      public void write(byte[] bytes, int from, int length) {
        Objects.checkFromIndexSize(from, length, bytes.length);
        for (int done = 0; done < length; ) {
          makeRoom(progress);
          int count = Math.min(length - done, block.length - buffered);
          System.arraycopy(bytes, from + done, block, buffered, count);
          buffered += count;
          done += count;
        }
      }
    };
  }

  /** Appends and writes data, and returns the CRC-32C of all data so far. */
  public int append(ByteString data) {
    try {
      data.writeTo(stream(_ -> {}));
    } catch (IOException e) {
      throw new DiskException("write", path, e);
    }
    return flush();
  }

  /** Writes the buffered data, and returns the CRC-32C of all data so far. */
  public int flush() {
    if (broken) {
      throw new DiskException("write", path, "an earlier write or sync has failed");
    }
    broken = true;
    if (buffered > 0) {
      file.write(dataOffset + written, block, buffered);
      crc.update(block, 0, buffered);
      written += buffered;
      buffered = 0;
    }
    if (written - synced >= SYNC_BYTES) {
      file.sync();
      synced = written;
    }
    broken = false;
    return (int) crc.getValue();
  }

  /** Discards all data. */
  public void clear() {
    file.truncate(0);
    crc.reset();
    buffered = 0;
    written = 0;
    synced = 0;
  }

  /** Makes the file the snapshot of its position, atomically and durably, and closes it. */
  public void commit() {
    int checksum = flush();
    file.write(0, SnapshotFile.streamedHeader(head, written, checksum));
    file.sync();
    file.close();
    disk.rename(path, directory + "/" + SnapshotFile.name(last));
    disk.syncDirectory(directory);
  }

  /** Closes the file and keeps it. */
  @Override
  public void close() {
    file.close();
  }

  /** Closes and deletes the file. */
  public void discard() {
    file.close();
    disk.delete(path);
  }

  /**
   * Continues after the data that the file has, less its last byte: to a sender, a receiver that
   * asks for no more bytes has installed the snapshot.
   */
  void resume() {
    try (DiskReader found = disk.openForReading(path)) {
      written = Math.max(0, found.length() - dataOffset - 1);
      byte[] bytes = new byte[(int) Math.min(BLOCK_BYTES, written)];
      for (long at = 0; at < written; at += bytes.length) {
        int length = (int) Math.min(bytes.length, written - at);
        found.read(dataOffset + at, bytes, length);
        crc.update(bytes, 0, length);
        // If the last sync failed, its data is in the page cache and no later sync writes it.
        if (at + length >= written - SYNC_BYTES - BLOCK_BYTES) {
          file.write(dataOffset + at, bytes, length);
        }
      }
    }
    file.truncate(written == 0 ? 0 : dataOffset + written);
    file.sync();
    synced = written;
  }

  /** The block grows with the data, because most snapshots of tests are tiny. */
  private void makeRoom(IntConsumer progress) {
    if (buffered == BLOCK_BYTES) {
      var _ = flush();
      progress.accept(BLOCK_BYTES);
    } else if (buffered == block.length) {
      block = Arrays.copyOf(block, Math.clamp(4L * buffered, 1024, BLOCK_BYTES));
    }
  }
}
