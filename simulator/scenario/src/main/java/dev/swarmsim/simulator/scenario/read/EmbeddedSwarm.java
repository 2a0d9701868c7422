package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.FileLimit;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The value of {@code imported:}: a swarm file as text, or as gzip in Base64 if it is large. */
public final class EmbeddedSwarm {
  /** The key of an embedded swarm file, and the value of {@code from:} that refers to it. */
  public static final String KEY = "imported";

  /** Why a file that does not {@link #fits fit} is rejected. */
  public static final String TOO_LARGE =
      "this cluster is too large for a scenario, a recorded run or a session; check, plan, safe,"
          + " survive and diff take it";

  private static final int MAX_PLAIN_LENGTH = 100_000;
  private static final int LINE_LENGTH = 116;

  /** Leaves a quarter of a lock file for steps and stack files. */
  private static final int MAX_LENGTH = FileLimit.SCENARIO.maxBytes() / 4 * 3;

  private EmbeddedSwarm() {}

  /**
   * Returns whether a swarm file is small enough to be opened, and to be embedded in a lock file.
   */
  public static boolean fits(String text) {
    return text.length() <= FileLimit.SWARM.maxBytes()
        && text.getBytes(StandardCharsets.UTF_8).length <= FileLimit.SWARM.maxBytes()
        && (text.length() < MAX_LENGTH / 4 || pack(text).length() <= MAX_LENGTH);
  }

  public static String pack(String text) {
    if (text.length() <= MAX_PLAIN_LENGTH) {
      return text;
    }
    var bytes = new ByteArrayOutputStream();
    try (var out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return Base64.getMimeEncoder(LINE_LENGTH, new byte[] {'\n'}).encodeToString(bytes.toByteArray())
        + "\n";
  }

  static String unpack(String value) throws IOException {
    if (value.stripLeading().startsWith("{")) {
      return value;
    }
    try (var in =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getMimeDecoder().decode(value)))) {
      return new String(FileLimit.SWARM.readAll(in), StandardCharsets.UTF_8);
    }
  }
}
