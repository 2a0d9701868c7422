package dev.swarmsim.simulator.report;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** Loads the report page's HTML, CSS and script resources. */
final class Asset {
  private Asset() {}

  /**
   * Reads a resource.
   *
   * @throws IllegalStateException if it is missing from the build
   */
  static String text(String name) {
    try (InputStream file = Asset.class.getResourceAsStream(name)) {
      if (file == null) {
        throw new IllegalStateException(name + " is missing from this build");
      }
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
