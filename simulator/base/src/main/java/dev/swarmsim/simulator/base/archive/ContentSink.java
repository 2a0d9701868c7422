package dev.swarmsim.simulator.base.archive;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.zip.GZIPOutputStream;

/** Turns a stream of any length into a {@link FileContent} string, in bounded memory. */
final class ContentSink extends OutputStream {
  private static final int MAX_UNCOMPRESSED_BYTES = 1 << 20;

  private final int maxBytes;
  private final MessageDigest digest = sha256();
  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();
  private OutputStream out = kept;
  private FileContent.Encoding encoding = FileContent.Encoding.BASE64;
  private long size;

  ContentSink(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  private static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  static String digest(byte[] bytes) {
    return "sha256:" + HexFormat.of().formatHex(sha256().digest(bytes));
  }

  @Override
  public void write(int next) throws IOException {
    write(new byte[] {(byte) next}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    size += length;
    Tar.checkSize(size);
    digest.update(bytes, offset, length);
    out.write(bytes, offset, length);
    if (kept.size() > maxBytes) {
      out.close();
      kept.reset();
      out = OutputStream.nullOutputStream();
      encoding = FileContent.Encoding.OMITTED;
    } else if (encoding == FileContent.Encoding.BASE64 && size > MAX_UNCOMPRESSED_BYTES) {
      byte[] start = kept.toByteArray();
      kept.reset();
      out = new GZIPOutputStream(kept);
      out.write(start);
      encoding = FileContent.Encoding.GZIP;
    }
  }

  /** Ends the stream and returns its content. */
  String content() throws IOException {
    out.close();
    byte[] bytes = kept.toByteArray();
    if (encoding == FileContent.Encoding.BASE64) {
      String text = new String(bytes, StandardCharsets.UTF_8);
      boolean decodes =
          text.indexOf(0) < 0 && Arrays.equals(bytes, text.getBytes(StandardCharsets.UTF_8));
      // The placeholder of an omitted file stays one, so that it survives save and load.
      if (decodes && (FileContent.isText(text) || FileContent.isOmitted(text))) {
        return text;
      }
    }
    return FileContent.encode(
        encoding,
        size,
        "sha256:" + HexFormat.of().formatHex(digest.digest()),
        Base64.getEncoder().encodeToString(bytes));
  }
}
