package dev.swarmsim.simulator.report;

import dev.swarmsim.simulator.base.text.json.Json;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;

/** Fills the template of a page that is one file. */
public final class PageTemplate {
  private static final Pattern PLACE = Pattern.compile("\\{\\{([a-zA-Z]+)}}");

  /** Larger data is compressed, to about a fifth. Smaller data stays readable in the file. */
  private static final int MAX_PLAIN_DATA_LENGTH = 256 << 10;

  private PageTemplate() {}

  /**
   * Writes one of the {@link WebFiles}, with the markup of each part in the place of its name.
   *
   * @throws IOException if {@code out} cannot be written
   */
  public static void write(String path, Map<String, String> parts, Appendable out)
      throws IOException {
    String page = WebFiles.text(path);
    int at = 0;
    Matcher places = PLACE.matcher(page);
    while (places.find()) {
      out.append(page, at, places.start());
      out.append(parts.get(places.group(1)));
      at = places.end();
    }
    out.append(page, at, page.length());
  }

  /** Returns what {@code ui/embedded.js} reads: JSON, or a string with that in gzip and Base64. */
  public static String data(Map<String, Object> json) {
    String plain = Json.escaped(json);
    if (plain.length() <= MAX_PLAIN_DATA_LENGTH) {
      return plain;
    }
    var bytes = new ByteArrayOutputStream();
    try (var gzip = new GZIPOutputStream(bytes)) {
      gzip.write(plain.getBytes(StandardCharsets.UTF_8));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return '"' + Base64.getEncoder().encodeToString(bytes.toByteArray()) + '"';
  }
}
