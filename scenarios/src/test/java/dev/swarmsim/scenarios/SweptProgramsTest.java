package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.swarmsim.cli.Swarmsim;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs one trial of some programs with planted bugs. {@code scripts/sweep-planted} runs all trials
 * of all of them.
 */
@Tag("slow")
class SweptProgramsTest {
  private static final Path PROGRAMS = Path.of("src/test/resources/sweep");

  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          websites.yaml | node | router.mjs | expire-watch websites at 2m | leaves configmap/kube-public/shop behind
          claims.yaml | node | claim-collector.mjs | lag-watch deployments at 1m | deletes the data
          shop.yaml | bash | reconfigure.sh | conflict update service/web | breaks the expectation
          """)
  void trialFailsOnlyWithTheBug(
      String scenario, String runner, String program, String trial, String sentence)
      throws IOException, InterruptedException {
    assumeClients();
    List<String> command =
        List.of(
            "sweep",
            PROGRAMS.resolve(scenario).toString(),
            "--project=.",
            "--out",
            directory.toString(),
            "--trial",
            trial,
            "--",
            runner,
            PROGRAMS.resolve(program).toString());

    // Both sweeps mostly wait.
    CompletableFuture<String> fixed =
        CompletableFuture.supplyAsync(
            () -> report(Stream.concat(command.stream(), Stream.of("fixed"))));
    String buggy = report(command.stream());

    assertTrue(fixed.join().contains("1 trial: 1 passed"), fixed.join());
    assertTrue(buggy.contains("FAILED") && buggy.contains(sentence), buggy);
  }

  private static String report(Stream<String> arguments) {
    var text = new StringWriter();
    var context =
        new CliContext(
            new TreeMap<>(Map.of("PATH", System.getenv("PATH"))),
            false,
            false,
            false,
            InputStream.nullInputStream(),
            () -> false,
            "swarmsim");
    new Swarmsim(new WorldSimulator(), context)
        .execute(new PrintWriter(text), new PrintWriter(text), arguments.toArray(String[]::new));
    return text.toString();
  }

  @Test
  void lagEndsEvenIfItKeepsACorrectProgramBusy() throws IOException, InterruptedException {
    assumeClients();
    String report =
        report(
            Stream.of(
                "sweep",
                PROGRAMS.resolve("websites.yaml").toString(),
                "--project=.",
                "--out",
                directory.toString(),
                "--trial",
                "lag-watch websites at 2m",
                "--",
                "node",
                PROGRAMS.resolve("recreator.mjs").toString()));
    assertTrue(report.contains("1 trial: 1 passed"), report);
  }

  private static void assumeClients() throws IOException, InterruptedException {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "command -v node && command -v docker").start().waitFor()
            == 0,
        "node or docker is not installed");
  }
}
