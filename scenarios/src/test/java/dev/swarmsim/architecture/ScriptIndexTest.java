package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares {@code scripts/README.md} with its directory. */
class ScriptIndexTest {
  private static final Pattern ROW = Pattern.compile("(?m)^\\| \\[?`([^`/]+)/?`");

  @Test
  void indexHasOneRowForEachScriptAndNoOther() throws IOException {
    Path scripts = SourceTree.root().resolve("scripts");
    List<String> rows =
        ROW.matcher(Files.readString(scripts.resolve("README.md")))
            .results()
            .map(row -> row.group(1))
            .sorted()
            .toList();

    try (Stream<Path> files = Files.list(scripts)) {
      assertEquals(
          files
              .map(file -> file.getFileName().toString())
              .filter(name -> !name.matches("README\\.md|__pycache__|\\..*|.*~"))
              .sorted()
              .toList(),
          rows,
          "the rows of scripts/README.md");
    }
  }
}
