package dev.swarmsim.simulator.archive;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Instant;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.compressors.xz.XZUtils;
import org.apache.commons.compress.compressors.zstandard.ZstdUtils;

/**
 * Streams the files of a tar or zip archive, which it recognizes by content. It writes nothing, and
 * follows no link.
 */
public final class ArchiveFiles {
  private static final int SIGNATURE_BYTES = 512;
  private static final int BUFFER_BYTES = 1 << 16;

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
   * Returns a stream that supports marks, and is decompressed if it was gzip or bzip2.
   *
   * @throws IOException also for another compression
   */
  public static InputStream decompressed(InputStream raw) throws IOException {
    var in = new BufferedInputStream(raw, BUFFER_BYTES);
    byte[] start = signature(in);
    boolean xz = XZUtils.matches(start, start.length);
    if (xz || ZstdUtils.matches(start, start.length)) {
      throw new IOException(
          "it is compressed with %s, which swarmsim cannot read; unpack it with tar xf, and name the directory"
              .formatted(xz ? "xz" : "zstd"));
    }
    return Tar.decompressed(in);
  }

  /** Returns whether a {@link #decompressed} stream is an archive, without consuming it. */
  public static boolean isArchive(InputStream in) throws IOException {
    byte[] start = signature(in);
    return ZipArchiveInputStream.matches(start, start.length)
        || TarArchiveInputStream.matches(start, start.length);
  }

  /** Passes on the entries of an archive; returns false if the receiver has ended that. */
  public static boolean read(InputStream in, FileReceiver receiver) throws IOException {
    byte[] start = signature(in);
    ArchiveInputStream<?> archive =
        ZipArchiveInputStream.matches(start, start.length)
            ? new ZipArchiveInputStream(in, "UTF-8", true, true)
            : new TarArchiveInputStream(in, "UTF-8");
    for (ArchiveEntry entry = archive.getNextEntry();
        entry != null;
        entry = archive.getNextEntry()) {
      if (!archive.canReadEntryData(entry) && !(entry instanceof TarArchiveEntry)) {
        throw new IOException(
            "it is encrypted, or has a rare compression; unpack it, and name the directory");
      }
      // A directory or a link has no content, and still counts against the receiver's limits.
      if (!receiver.accept(entry.getName(), entry.getLastModifiedDate().toInstant(), archive)) {
        return false;
      }
    }
    return true;
  }
}
