package dev.swarmsim.simulator.base.archive;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipFile;
import org.apache.commons.compress.archivers.zip.ZipMethod;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.xz.XZUtils;
import org.apache.commons.compress.compressors.zstandard.ZstdUtils;

/**
 * Streams the files of a tar or zip archive, which it recognizes by content. It writes nothing, and
 * follows no link.
 */
public final class ArchiveFiles {
  private static final int SIGNATURE_BYTES = 512;
  private static final int BUFFER_BYTES = 1 << 16;
  private static final byte[] ZEROS = new byte[SIGNATURE_BYTES];

  /** Far more than any block size of tar. The receiver cannot count padding against its limits. */
  private static final int MAX_PADDING_BYTES = 64 << 20;

  /** Receives the files. */
  @FunctionalInterface
  public interface FileReceiver {
    /**
     * Reads as much of a file as it needs, without closing it. Returns false to end the archive.
     */
    boolean accept(String path, Instant modified, InputStream content) throws IOException;
  }

  private ArchiveFiles() {}

  private static byte[] signature(InputStream in) throws IOException {
    in.mark(SIGNATURE_BYTES);
    byte[] start = in.readNBytes(SIGNATURE_BYTES);
    in.reset();
    return start;
  }

  /**
   * Returns a stream that supports marks, and is decompressed if it was gzip or bzip2. Reading it
   * to its end verifies the checksums.
   *
   * @throws UnsupportedInputException for another compression
   */
  public static InputStream decompressed(InputStream raw) throws IOException {
    var in = new BufferedInputStream(raw, BUFFER_BYTES);
    byte[] start = signature(in);
    boolean xz = XZUtils.matches(start, start.length);
    if (xz || ZstdUtils.matches(start, start.length)) {
      throw new UnsupportedInputException(
          "it is compressed with %s, which swarmsim cannot read; unpack it with tar xf, and name the directory"
              .formatted(xz ? "xz" : "zstd"));
    }
    if (GzipCompressorInputStream.matches(start, start.length)) {
      return new BufferedInputStream(new CompressedMembers(in, GzipCompressorInputStream::new));
    }
    if (BZip2CompressorInputStream.matches(start, start.length)) {
      return new BufferedInputStream(new CompressedMembers(in, BZip2CompressorInputStream::new));
    }
    return in;
  }

  /** Returns whether a stream that supports marks is gzip or bzip2, without consuming it. */
  public static boolean isCompressed(InputStream in) throws IOException {
    byte[] start = signature(in);
    return GzipCompressorInputStream.matches(start, start.length)
        || BZip2CompressorInputStream.matches(start, start.length);
  }

  /** Returns whether a {@link #decompressed} stream is an archive, without consuming it. */
  public static boolean isArchive(InputStream in) throws IOException {
    byte[] start = signature(in);
    return ZipArchiveInputStream.matches(start, start.length)
        || TarArchiveInputStream.matches(start, start.length);
  }

  /**
   * Passes on the entries of an archive; returns false if the receiver has ended that.
   *
   * @throws IOException also for damage, which may show only after the last entry
   */
  public static boolean read(Path file, FileReceiver receiver) throws IOException {
    try (var raw = new BufferedInputStream(Files.newInputStream(file))) {
      boolean compressed = isCompressed(raw);
      InputStream in = decompressed(raw);
      byte[] start = signature(in);
      if (!ZipArchiveInputStream.matches(start, start.length)) {
        return CheckedTar.read(in, receiver);
      } else if (compressed) {
        throw new UnsupportedInputException(
            "it is a zip that was compressed again; unpack it, and name the zip");
      }
      return readZip(file, in, receiver);
    }
  }

  /** The library verifies no CRC, and its two readers each miss the loss of the last entries. */
  private static boolean readZip(Path file, InputStream in, FileReceiver receiver)
      throws IOException {
    var zip =
        new ZipArchiveInputStream(in, "UTF-8", true, true) {
          // The decoder is an optional library, which swarmsim does not have.
          @Override
          protected InputStream createZstdInputStream(InputStream data) throws IOException {
            throw unsupportedZip();
          }
        };
    int count = 0;
    for (ZipArchiveEntry entry = zip.getNextEntry(); entry != null; count++) {
      // The library claims to read xz, and then fails with a NullPointerException.
      if (!zip.canReadEntryData(entry) || entry.getMethod() == ZipMethod.XZ.getCode()) {
        throw unsupportedZip();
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
    }
    if (count != listedEntries(file)) {
      throw new IOException("its directory lists other files than it has");
    }
    return true;
  }

  private static int listedEntries(Path file) throws EOFException {
    try (ZipFile zip = ZipFile.builder().setPath(file).setIgnoreLocalFileHeader(true).get()) {
      return Collections.list(zip.getEntries()).size();
    } catch (IOException withoutDirectory) {
      throw new EOFException();
    }
  }

  private static IOException unsupportedZip() {
    return new UnsupportedInputException(
        "it is encrypted, or has a rare compression; unpack it, and name the directory");
  }

  /** Reads the rest of a stream, which must be zeros. */
  static void requireOnlyPadding(InputStream in) throws IOException {
    byte[] buffer = new byte[SIGNATURE_BYTES];
    long total = 0;
    for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
      total += count;
      if (total > MAX_PADDING_BYTES || !Arrays.equals(buffer, 0, count, ZEROS, 0, count)) {
        throw new IOException("there is data after its end marker");
      }
    }
  }
}
