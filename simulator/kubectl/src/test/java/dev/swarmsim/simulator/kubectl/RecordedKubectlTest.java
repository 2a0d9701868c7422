package dev.swarmsim.simulator.kubectl;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;

import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.stream.Collectors;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the built-in kubectl with what kubectl 1.34 printed for the same lines and the same
 * objects. {@code RealKubectlTest}, in the module {@code server}, writes the recordings.
 */
class RecordedKubectlTest {
  private static final Path FILES = Path.of("src/test/resources/kubectl");
  private static final String AGE = "<invalid>|\\b\\d+[smhdy](\\d+[smhd])?\\b";
  private static final String RECORD_AGAIN =
      "the list differs from its recording; with kubectl 1.34 on the PATH, run"
          + " scripts/test server RealKubectlTest -Dswarmsim.record-kubectl=true";

  @ParameterizedTest
  @ValueSource(strings = {"reads", "kinds", "writes", "nodes", "no-quorum"})
  void eachLinePrintsWhatTheRealKubectlDid(String name) throws IOException, ScenarioException {
    var cluster = new StoredCluster(FILES.resolve("recorded/" + name + ".jsonl"), FILES);
    String[] commands =
        Files.readString(FILES.resolve("recorded/" + name + ".txt")).split("(?m)^\\$ kubectl ", -1);
    var lines = new ArrayList<String>();
    var comparisons = new ArrayList<Executable>();

    for (int i = 1; i < commands.length; i++) {
      String[] real = commands[i].split("\n", 2);
      // The real kubectl made the writes in a namespace of its own.
      lines.add(real[0].replaceFirst("^-n real ", ""));
      if (!real[1].equals("[needs a kubelet]\n")) {
        String ours = printed(cluster.run(real[0]));
        comparisons.add(() -> assertEquals(masked(real[1]), masked(ours), "kubectl " + real[0]));
      }
    }

    assertIterableEquals(Files.readAllLines(FILES.resolve(name + ".txt")), lines, RECORD_AGAIN);
    assertAll(comparisons);
  }

  private static String printed(CommandClient.Result result) {
    return "%s[stderr]\n%s[exit %d]".formatted(result.stdout(), result.stderr(), result.exitCode());
  }

  /** The real kubectl took ages from the real clock, which also set the widths of their tables. */
  private static String masked(String output) {
    return output
        .lines()
        .map(line -> isRowOfEvents(line) ? line.replaceAll(" +", " ") : line)
        .map(line -> line.replaceAll(AGE, "AGE"))
        .collect(Collectors.joining("\n"));
  }

  private static boolean isRowOfEvents(String line) {
    return line.matches("  (Type .* Age|---- +------ +----|Normal|Warning) .*")
        || line.matches(".* (Normal|Warning) +\\w+ +\\w+/.*");
  }
}
