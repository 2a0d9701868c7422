package dev.swarmsim.manual;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares kubectl's output and swarmsim's advice with recordings of a real cluster. */
@Tag("slow")
class RecordedKubernetesTest {
  private static final Path SCRIPTS = Path.of("../scripts/kubernetes");

  @TempDir private static Path directory;
  private static ResidentProgram program;

  @BeforeAll
  static void start() throws IOException {
    program = new ResidentProgram(directory.resolve("swarmsim"));
  }

  @AfterAll
  static void stop() throws IOException {
    program.close();
  }

  static List<String> cases() throws IOException {
    try (Stream<Path> files = Files.list(SCRIPTS.resolve("cases"))) {
      return files.map(file -> file.getFileName().toString().replace(".sh", "")).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("cases")
  void onlyTheKnownStepsDiffer(String name) throws IOException, InterruptedException {
    Process tools =
        new ProcessBuilder(
                "sh",
                "-c",
                "command -v python3 && command -v curl && kubectl version --client | grep -q"
                    + " 'v1.34'")
            .start();
    assumeTrue(tools.waitFor() == 0, "kubectl 1.34, Python 3 or curl is not installed");
    assertPasses(new ProcessBuilder(SCRIPTS.resolve("check").toString(), name));
  }

  @Test
  void theAdviceIsScoredCorrectlyAndHasNotBecomeWorse() throws IOException, InterruptedException {
    Process python = new ProcessBuilder("sh", "-c", "command -v python3").start();
    assumeTrue(python.waitFor() == 0, "Python 3 is not installed");
    assertPasses(
        new ProcessBuilder("python3", "-B", "-m", "unittest").directory(new File("../scripts")));
  }

  private void assertPasses(ProcessBuilder check) throws IOException, InterruptedException {
    check.environment().put("SWARMSIM", directory.resolve("swarmsim").toString());

    Process process = check.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(0, process.waitFor(), output);
  }
}
