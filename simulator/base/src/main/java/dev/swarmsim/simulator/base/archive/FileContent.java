package dev.swarmsim.simulator.base.archive;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * The content of a file as a string, the form in which the shell, volumes and layers hold it.
 *
 * <p>UTF-8 text is itself. Anything else is a line {@code [swarmsim ENCODING SIZE DIGEST LENGTH]}
 * and a payload of that length. An <em>omitted</em> file has no payload: only its size and digest
 * are known.
 */
public final class FileContent {
  private static final String PREFIX = "[swarmsim ";
  private static final Pattern HEADER =
      Pattern.compile(
          "\\[swarmsim (BASE64|GZIP|LINK|OMITTED) (\\d{1,13}) (sha256:[0-9a-f]{64}) (\\d{1,9})]\n");
  private static final int MAX_DECODED_BYTES = 128 << 20;

  enum Encoding {
    BASE64,
    GZIP,
    LINK,
    OMITTED
  }

  private record Header(Encoding encoding, long size, String digest, int length) {}

  private FileContent() {}

  static String encode(Encoding encoding, long size, String digest, String payload) {
    return PREFIX + encoding + " " + size + " " + digest + " " + payload.length() + "]\n" + payload;
  }

  private static Optional<Header> header(String content) {
    if (!content.startsWith(PREFIX)) {
      return Optional.empty();
    }
    Matcher line = HEADER.matcher(content);
    return line.lookingAt() && content.length() - line.end() == Integer.parseInt(line.group(4))
        ? Optional.of(
            new Header(
                Encoding.valueOf(line.group(1)),
                Long.parseLong(line.group(2)),
                line.group(3),
                line.end()))
        : Optional.empty();
  }

  /** Reads a stream to its end. The content is omitted if it needs more than {@code maxBytes}. */
  public static String read(InputStream in, int maxBytes) throws IOException {
    var sink = new ContentSink(maxBytes);
    in.transferTo(sink);
    return sink.content();
  }

  /** Returns the content that has these bytes. */
  public static String of(byte[] bytes) {
    try {
      return read(new ByteArrayInputStream(bytes), Integer.MAX_VALUE);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /** Returns the content of a file of which only the size and the digest are known. */
  public static String omitted(long sizeBytes, String digest) {
    return encode(Encoding.OMITTED, sizeBytes, digest, "");
  }

  static String link(String target) {
    return encode(Encoding.LINK, 0, digest("link to " + target), target);
  }

  /** Returns the target if the content is that of a symbolic link. */
  public static Optional<String> linkTarget(String content) {
    return header(content)
        .filter(header -> header.encoding() == Encoding.LINK)
        .map(header -> content.substring(header.length()));
  }

  public static boolean isText(String content) {
    return header(content).isEmpty();
  }

  public static boolean isOmitted(String content) {
    return header(content).filter(header -> header.encoding() == Encoding.OMITTED).isPresent();
  }

  /** Returns the size of the original file. */
  public static long sizeBytes(String content) {
    return header(content)
        .map(Header::size)
        .orElseGet(() -> (long) content.getBytes(StandardCharsets.UTF_8).length);
  }

  /** Returns the SHA-256 of the original file, as {@code sha256:HEX}. */
  public static String digest(String content) {
    return header(content)
        .map(Header::digest)
        .orElseGet(() -> ContentSink.digest(content.getBytes(StandardCharsets.UTF_8)));
  }

  /** Opens the original bytes; for an omitted file, those of its placeholder line. */
  static InputStream open(String content) throws IOException {
    Optional<Header> header =
        header(content)
            .filter(
                known -> known.encoding() == Encoding.BASE64 || known.encoding() == Encoding.GZIP);
    InputStream text = new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8));
    if (header.isEmpty()) {
      return text;
    }
    text.skipNBytes(header.get().length());
    InputStream decoded = Base64.getDecoder().wrap(text);
    return header.get().encoding() == Encoding.GZIP ? new GZIPInputStream(decoded) : decoded;
  }

  /**
   * Returns the original bytes; for an omitted file, those of its placeholder line.
   *
   * @throws ArchiveException if they are damaged or more than 128 MiB
   */
  public static byte[] bytes(String content) {
    try (InputStream in = open(content)) {
      byte[] bytes = in.readNBytes(MAX_DECODED_BYTES);
      if (in.read() >= 0) {
        throw new ArchiveException(
            "the data is larger than 128 MiB, swarmsim's limit for a download");
      }
      return bytes;
    } catch (IOException damaged) {
      throw new ArchiveException("damaged file content: " + damaged.getMessage(), damaged);
    }
  }

  /** Returns the error for a read of a file whose content is omitted. */
  public static String whyOmitted(String file) {
    return "swarmsim kept only the size and digest of %s: the file is large, or a placeholder"
        .formatted(file);
  }
}
