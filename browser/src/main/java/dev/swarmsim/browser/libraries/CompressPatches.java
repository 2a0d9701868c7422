package dev.swarmsim.browser.libraries;

import dev.swarmsim.browser.compile.Addition;
import dev.swarmsim.browser.compile.Cut;
import dev.swarmsim.browser.compile.Patch;
import java.nio.channels.FileChannel;

/** Lets Commons Compress read and write tar archives in memory. */
@Cut(
    type = "org.apache.commons.compress.compressors.xz.XZUtils",
    methods = "internalIsXZCompressionAvailable",
    reason = "the library for xz is absent, as on the JVM",
    returnsDefault = true)
final class CompressPatches {
  private CompressPatches() {}

  /** The writer of archives calls this method if its stream is a file. */
  @Addition("java.io.FileOutputStream")
  static final class FileChannelAddition {
    @SuppressWarnings("DoNotCallSuggester") // Only the library calls it.
    public FileChannel getChannel() {
      throw new UnsupportedOperationException("a browser has no files");
    }
  }

  /**
   * TeaVM rejects a replacement that is shorter than the longest character, such as "?" in UTF-8.
   */
  @Patch("java.nio.charset.CharsetEncoder")
  static final class ReplacementPatch {
    void checkReplacement(byte[] replacement) {
      if (replacement == null || replacement.length == 0) {
        throw new IllegalArgumentException("the replacement is empty");
      }
    }
  }
}
