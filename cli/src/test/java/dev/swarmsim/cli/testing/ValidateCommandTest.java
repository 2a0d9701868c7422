package dev.swarmsim.cli.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ValidateCommandTest {
  private final TestTerminal shell = new TestTerminal(new WorldSimulator());
  @TempDir private Path directory;

  private String warnings(String line) throws IOException {
    Files.writeString(directory.resolve("my db.yaml"), "metadata: {name: store, namespace: prod}");
    Path file =
        Files.writeString(
            directory.resolve("s.yaml"),
            """
            scenario: 1
            name: typo
            cluster: {orchestrator: kubernetes, control-planes: 1, workers: 2}
            files: {inline.yaml: 'metadata: {generateName: batch-}'}
            steps:
              - {at: 10s, kubectl: create deployment web --image nginx}
              - {at: 11s, kubectl: create -f inline.yaml --filename='my db.yaml'}
            """
                + line);
    var result = shell.type("validate", file.toString());
    assertEquals(0, result.exitCode(), result.err());
    return result.err();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "expect: {at: [{time: 60s, that: running(wbe) == 0}]}",
        "expect: {never: [{that: pending(default/wbe) > 0}]}",
        "  - {at: 20s, when: replicas(wbe) == 1, crash: w1}",
        "  - {at: 20s, crash: [w1, worker-of wbe.1]}",
        "  - {at: 20s, die: wbe}"
      })
  void mistypedWorkloadGetsAWarningAndStaysValid(String line) throws IOException {
    assertEquals(
        directory.resolve("s.yaml")
            + ":8: warning: no command or file of this scenario mentions a workload or pod \"wbe\";"
            + " did you mean: web\n",
        warnings(line));
  }

  @Test
  void mistypedNamespaceGetsAWarning() throws IOException {
    assertTrue(
        warnings("  - {at: 20s, die: prd/store}")
            .contains("namespace \"prd\"; did you mean: prod"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "default/web.1",
        "prod/store-0",
        "web-5d8f7c9b64",
        "web-5d8f7c9b64-x2x7z",
        "batch-x2x7z"
      })
  void namesFromManifestsAndControllersGetNoWarning(String name) throws IOException {
    assertEquals("", warnings("  - {at: 20s, die: " + name + "}"));
  }

  @Test
  void shippedScenariosGetNoWarning() {
    assertEquals("", shell.type("validate", "../scenarios").err());
  }
}
