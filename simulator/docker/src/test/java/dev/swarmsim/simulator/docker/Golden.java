package dev.swarmsim.simulator.docker;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Golden files; {@code -Dgolden.rewrite=true} rewrites them. */
final class Golden {
  private static final Path DIRECTORY =
      Path.of("src", "test", "resources", "dev", "swarmsim", "simulator", "docker");

  private Golden() {}

  static void check(String name, String actual) {
    Path file = DIRECTORY.resolve(name + ".txt");
    try {
      if (Boolean.getBoolean("golden.rewrite")) {
        Files.createDirectories(DIRECTORY);
        Files.writeString(file, actual);
      }
      assertEquals(Files.readString(file), actual);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
