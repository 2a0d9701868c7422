package dev.swarmsim.simulator.archive;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipMethod;

/** Streams a zip archive, and verifies the CRC of each entry and the number of entries. */
final class CheckedZip {
  private static final int END_SIGNATURE = 0x06054b50;
  private static final int END_BYTES = 22;
  private static final int END_COUNT_OFFSET = 10;

  /** The largest value of a 16-bit field. As a count, it stands for any larger one (Zip64). */
  private static final int MAX_SHORT = 0xffff;

  private CheckedZip() {}

  static boolean read(InputStream in, ArchiveFiles.FileReceiver receiver) throws IOException {
    var tail = new Tail(in);
    var zip =
        new ZipArchiveInputStream(tail, "UTF-8", true, true) {
          // The decoder is an optional library, which swarmsim does not have.
          @Override
          protected InputStream createZstdInputStream(InputStream data) throws IOException {
            throw unsupported();
          }
        };
    int count = 0;
    ZipArchiveEntry entry = zip.getNextEntry();
    while (entry != null) {
      // The library claims to read xz, and then fails with a NullPointerException.
      if (!zip.canReadEntryData(entry) || entry.getMethod() == ZipMethod.XZ.getCode()) {
        throw unsupported();
      }
      var content = new CheckedInputStream(zip, new CRC32());
      if (!receiver.accept(entry.getName(), entry.getLastModifiedDate().toInstant(), content)) {
        return false;
      }
      content.transferTo(OutputStream.nullOutputStream());
      // A CRC that follows the data is known only after the next entry has been requested.
      ZipArchiveEntry next = zip.getNextEntry();
      if (entry.getCrc() != content.getChecksum().getValue()) {
        throw new IOException("the checksum of " + entry.getName() + " is wrong");
      }
      entry = next;
      count++;
    }
    tail.transferTo(OutputStream.nullOutputStream());
    requireEndRecord(tail.bytes(), count);
    return true;
  }

  private static IOException unsupported() {
    return new UnsupportedInputException(
        "it is encrypted, or has a rare compression; unpack it, and name the directory");
  }

  /** The library takes the end of the input between two entries for the end of the archive. */
  private static void requireEndRecord(ByteBuffer tail, int count) throws IOException {
    boolean found = false;
    for (int at = tail.limit() - END_BYTES; at >= 0; at--) {
      if (tail.getInt(at) == END_SIGNATURE) {
        int listed = Short.toUnsignedInt(tail.getShort(at + END_COUNT_OFFSET));
        if (listed == MAX_SHORT || listed == (count & MAX_SHORT)) {
          return;
        }
        found = true;
      }
    }
    throw found
        ? new IOException("its directory lists other files than it has")
        : new EOFException();
  }

  /** Keeps the last bytes of a stream: enough for the end record with the longest comment. */
  private static final class Tail extends InputStream {
    private final InputStream in;
    private final byte[] ring = new byte[END_BYTES + MAX_SHORT];
    private long total;

    Tail(InputStream in) {
      this.in = in;
    }

    @Override
    public int read() throws IOException {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
      int at = (int) (total % ring.length);
      int count = in.read(buffer, offset, Math.min(length, ring.length - at));
      if (count > 0) {
        System.arraycopy(buffer, offset, ring, at, count);
        total += count;
      }
      return count;
    }

    ByteBuffer bytes() {
      int at = (int) (total % ring.length);
      ByteBuffer bytes = ByteBuffer.allocate(ring.length).order(ByteOrder.LITTLE_ENDIAN);
      if (total >= ring.length) {
        bytes.put(ring, at, ring.length - at);
      }
      return bytes.put(ring, 0, at).flip();
    }
  }
}
