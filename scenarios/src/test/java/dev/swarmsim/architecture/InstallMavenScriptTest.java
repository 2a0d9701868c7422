package dev.swarmsim.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** {@code scripts/install-maven}, with a Maven that downloads nothing. */
@DisabledOnOs(OS.WINDOWS)
class InstallMavenScriptTest {
  @Test
  void archiveWithAnotherChecksumIsNotUnpacked(@TempDir Path bin, @TempDir Path target)
      throws IOException, InterruptedException {
    Path maven =
        Files.writeString(
            bin.resolve("mvn"),
            """
            #!/bin/sh
            version=$(echo "$*" | sed 's/.*apache-maven:\\([^:]*\\):.*/\\1/')
            tar -czf "apache-maven-$version-bin.tar.gz" -C "$(dirname "$0")" mvn
            """);
    assertTrue(maven.toFile().setExecutable(true));
    var script =
        new ProcessBuilder(
                SourceTree.root().resolve("scripts/install-maven").toString(), target.toString())
            .redirectErrorStream(true);
    script.environment().merge("PATH", bin.toString(), (usual, first) -> first + ":" + usual);

    Process process = script.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(1, process.waitFor(), output);
    assertTrue(output.contains("has the SHA-512"), output);
    try (Stream<Path> left = Files.list(target)) {
      assertEquals(List.of(), left.toList());
    }
  }
}
