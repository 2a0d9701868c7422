package dev.swarmsim.cli.operate.source;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.Tar;
import dev.swarmsim.simulator.engine.imported.ImportException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SavedInputTest {
  @Test
  void skippedLogsCountAgainstTheUnpackedSize(@TempDir Path home) throws IOException {
    Path archive =
        Files.write(
            home.resolve("dump.tar"),
            FileContent.bytes(Tar.write(new TreeMap<>(Map.of("/a.log", "x".repeat(2_000))))));

    try (var input = new SavedInput(List.of(archive), CliContext.none(), 1_000)) {
      assertTrue(
          assertThrows(ImportException.class, () -> input.anyMatch(_ -> true))
              .getMessage()
              .contains("unpacks to more than"));
    }
  }
}
