package dev.swarmsim.simulator.base.archive;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/**
 * Streams a tar archive, and verifies its headers and its end marker. The format has no checksum
 * for the content of a file.
 */
final class CheckedTar extends TarArchiveInputStream {
  private boolean hasEndMarker;

  private CheckedTar(InputStream in) {
    // With larger blocks, the library would skip bytes after the end marker.
    super(in, TarConstants.DEFAULT_RCDSIZE, "UTF-8");
  }

  static boolean read(InputStream in, ArchiveFiles.FileReceiver receiver) throws IOException {
    var tar = new CheckedTar(in);
    for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
      if (!entry.isCheckSumOK()) {
        throw new IOException("the checksum of the header of " + entry.getName() + " is wrong");
      }
      // A directory or a link has no content, and still counts against the receiver's limits.
      if (!receiver.accept(entry.getName(), entry.getLastModifiedDate().toInstant(), tar)) {
        return false;
      }
    }
    if (!tar.hasEndMarker) {
      throw new EOFException();
    }
    // A header that was overwritten with zeros looks like the end marker.
    ArchiveFiles.requireOnlyPadding(in);
    return true;
  }

  /** The library also takes a missing or incomplete header, which is null, for the end. */
  @Override
  protected boolean isEOFRecord(byte[] header) {
    boolean isEnd = super.isEOFRecord(header);
    hasEndMarker |= isEnd && header != null;
    return isEnd;
  }
}
