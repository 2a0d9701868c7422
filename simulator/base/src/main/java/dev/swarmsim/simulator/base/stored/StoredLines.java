package dev.swarmsim.simulator.base.stored;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Reads a JSON Lines file and classifies each line as intact, damaged, or truncated because its
 * writer was killed.
 *
 * <p>Lines have a {@link Checksum}. Lines from older builds have none, and are intact if they are
 * valid JSON. After the first line with a checksum, every line must have one.
 */
public final class StoredLines implements Closeable {
  private final InputStream in;
  private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();
  private boolean sealed;
  private long number;
  private long lineBegan;
  private long bytes;

  /** Integrity of a line. */
  public enum State {
    /** The line is intact. */
    WHOLE,
    /** The line was modified. */
    DAMAGED,
    /** The line is truncated because the writer was killed. */
    CUT_OFF
  }

  /**
   * One line.
   *
   * @param number from 1
   * @param text without its line end
   */
  public record Line(long number, String text, State state) {}

  private StoredLines(InputStream in) {
    this.in = in;
  }

  /** Opens a file. */
  public static StoredLines open(Path file) throws IOException {
    return new StoredLines(new BufferedInputStream(Files.newInputStream(file), 1 << 16));
  }

  /** Returns the next non-empty line; empty at the end of the file. */
  public Optional<Line> next() throws IOException {
    while (true) {
      buffer.reset();
      int next = in.read();
      while (next >= 0 && next != '\n') {
        buffer.write(next);
        next = in.read();
      }
      boolean ended = next == '\n';
      if (buffer.size() == 0 && !ended) {
        return Optional.empty();
      }
      lineBegan = bytes;
      bytes += buffer.size() + (ended ? 1 : 0);
      number++;
      String text = buffer.toString(StandardCharsets.UTF_8);
      // A file copied through another system may have CRLF line endings.
      text = text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
      if (!text.isEmpty()) {
        return Optional.of(new Line(number, text, state(text, ended)));
      }
    }
  }

  /** Returns the byte offset of the start of the last line read. */
  public long lineBegan() {
    return lineBegan;
  }

  private State state(String text, boolean ended) {
    Checksum.Seal seal = Checksum.sealOf(text);
    sealed |= seal != Checksum.Seal.NONE;
    if (seal == Checksum.Seal.SOUND) {
      return State.WHOLE;
    }
    if (sealed) {
      return !ended && Checksum.isCutOff(text) ? State.CUT_OFF : State.DAMAGED;
    }
    if (isJson(text)) {
      return State.WHOLE;
    }
    String most = text.substring(0, text.length() - 1);
    if (!ended) {
      // Valid JSON plus one character means that the line feed was corrupted.
      return isJson(most) ? State.DAMAGED : State.CUT_OFF;
    }
    // Builds without checksums left a truncated line in place when they resumed.
    boolean cutOff = text.startsWith("{") && !text.endsWith("}") && !isJson(most + "}");
    return cutOff ? State.CUT_OFF : State.DAMAGED;
  }

  private static boolean isJson(String text) {
    try {
      Json.parseWhole(text);
      return true;
    } catch (JsonException malformed) {
      return false;
    }
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
