package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Golden files; {@code -Dgolden.rewrite=true} rewrites them. The commit and the real times in
 * reports are not compared.
 */
public final class Golden {
  private static final Path DIRECTORY = Path.of("src/test/resources/dev/swarmsim/cli/golden");

  private Golden() {}

  public static void check(String name, String output) {
    String actual =
        output
            .replaceAll("(\"commit\"(:| value=) ?)\"[^\"]*\"", "$1\"COMMIT\"")
            .replaceAll(" time=\"[0-9.]+\"", " time=\"SECONDS\"");
    check(DIRECTORY.resolve(name), actual);
  }

  /** Compares a text with any file, such as a generated page of the manual. */
  public static void check(Path file, String actual) {
    try {
      if (Boolean.getBoolean("golden.rewrite")) {
        Files.createDirectories(file.getParent());
        Files.writeString(file, actual);
      }
      assertEquals(Files.readString(file), actual);
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
