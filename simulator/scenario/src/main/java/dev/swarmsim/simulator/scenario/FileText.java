package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.base.archive.FileContent;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * Decodes every text that users supply: as UTF-8, unless a byte order mark names UTF-16 or UTF-32.
 * The mark is no part of the text.
 */
public final class FileText {
  /** The error for any other bytes. Its message follows the file's name. */
  public static final class NotTextException extends IOException {
    private static final long serialVersionUID = 1;

    private NotTextException(CharacterCodingException cause) {
      super("it is not UTF-8 text; save it as UTF-8", cause);
    }
  }

  private FileText() {}

  /** Returns the text of a stream. Reading it may throw {@link NotTextException}. */
  public static Reader reader(InputStream bytes) {
    return new YamlUnicodeReader(bytes) {
      @Override
      public int read(char[] buffer, int offset, int length) throws IOException {
        try {
          return super.read(buffer, offset, length);
        } catch (CharacterCodingException malformed) {
          throw new NotTextException(malformed);
        }
      }
    };
  }

  /** Returns the text of some bytes, or throws {@link NotTextException}. */
  public static String of(byte[] bytes) throws IOException {
    var text = new StringWriter(bytes.length);
    Reader reader = reader(new ByteArrayInputStream(bytes));
    char[] buffer = new char[8192];
    for (int count = reader.read(buffer); count >= 0; count = reader.read(buffer)) {
      text.write(buffer, 0, count);
    }
    return text.toString();
  }

  /**
   * Returns the text of a file that a simulated command reads.
   *
   * @param content as {@link FileContent}
   * @throws UncheckedIOException with the path, if it is no text
   */
  public static String of(String path, String content) {
    try {
      return of(FileContent.bytes(content));
    } catch (IOException other) {
      throw new UncheckedIOException("read " + path + ": " + other.getMessage(), other);
    }
  }
}
