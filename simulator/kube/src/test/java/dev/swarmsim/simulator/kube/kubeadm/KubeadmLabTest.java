package dev.swarmsim.simulator.kube.kubeadm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.kube.KubeRun;
import dev.swarmsim.simulator.kube.kubeadm.LabRecording.Command;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares the simulator with the recordings of a real kubeadm cluster, in {@code scripts/kubeadm}.
 *
 * <p>A command that a part types several times must give the same {@link LabFacts} in the same
 * order. Each difference must be listed with its reason, and each listed one must exist. The
 * simulator's output is written to {@code target/kubeadm}.
 */
class KubeadmLabTest {
  /** The listed differences depend on timing, so they hold only for this seed. */
  private static final long SEED = Long.getLong("kubeadm.seed", 42);

  private static final Path LAB = Path.of("../../scripts/kubeadm");

  @ParameterizedTest
  @CsvSource({
    // The cases of a row were recorded on one cluster, in this order.
    "healthy recover-force recover-force-late, 3",
    "quorum-lost, 3",
    "recover-force-early, 3",
    "recover-restore, 3",
    "mirror-pod manifest-moved broken-yaml wrong-etcd-address backup-copy restore-directory, 1",
    "kubelet-stopped unknown-flag, 1",
    "wrong-files wrong-program data-moved, 1",
    "too-large restore-deleted, 1",
    "data-deleted, 1"
  })
  void simulatorRespondsLikeTheRecordedCluster(String cases, int controlPlanes)
      throws IOException, ScenarioException {
    String scenario =
        "{scenario: 1, name: lab, seed: %d, cluster: {orchestrator: kubernetes, static-pods: true, control-planes: %d, workers: %d, spare: 2}}"
            .formatted(SEED, controlPlanes, controlPlanes / 3);
    WorldStage stage = KubeRun.open(KubeRun.READER.read("lab", scenario), RunOptions.DEFAULT);
    stage.violations().throwing();
    stage.runTo(stage.nowNanos() + 20 * LabReplay.SECOND);
    var replay = new LabReplay(stage);
    var differences = new TreeMap<String, String>();
    for (String name : cases.split(" ", -1)) {
      differences.putAll(compare(name, replay));
    }

    List<String> listed =
        Files.readAllLines(LAB.resolve("known-differences.txt")).stream()
            .filter(line -> List.of(cases.split(" ", -1)).contains(line.replaceFirst(" .*", "")))
            .map(line -> line.replaceFirst("(\\S+ \\S+) .*", "$1"))
            .sorted()
            .toList();
    assertEquals(
        listed, List.copyOf(differences.keySet()), String.join("\n", differences.values()));
  }

  /** Returns the differences, by the case and the number of the command's first use. */
  private static SortedMap<String, String> compare(String name, LabReplay replay)
      throws IOException {
    var differences = new TreeMap<String, String>();
    var transcript = new StringBuilder();
    int number = 0;
    for (LabRecording.Part part :
        LabRecording.read(Files.readString(LAB.resolve("recordings/" + name + ".txt")))) {
      List<Command> played = replay.play(part);
      Map<String, List<String>> real = facts(part.commands());
      Map<String, List<String>> own = facts(played);
      transcript.append("\n## ").append(part.title()).append('\n');
      for (Command command : played) {
        String id = name + " #" + ++number;
        transcript.append(
            "#%d [%ds to %ds, exit %d] %s\n%s"
                .formatted(
                    number,
                    command.startSeconds,
                    command.endSeconds,
                    command.exitCode,
                    key(command),
                    command.output));
        List<String> expected = real.remove(key(command));
        if (expected != null && !expected.equals(own.get(key(command)))) {
          differences.put(
              id,
              "%s %s\n  real: %s\n  here: %s"
                  .formatted(id, key(command), expected, own.get(key(command))));
        }
      }
    }
    Files.writeString(
        Files.createDirectories(Path.of("target/kubeadm")).resolve(name + ".txt"),
        transcript
            + "\n## Differences\n"
            + differences.values().stream().collect(Collectors.joining("\n", "", "\n")));
    return differences;
  }

  private static String key(Command command) {
    return command.node + (command.repeated ? ", repeated# " : "# ") + command.line;
  }

  /** Returns the facts of each command, without those that only repeat the one before. */
  private static Map<String, List<String>> facts(List<Command> commands) {
    var all = new LinkedHashMap<String, List<String>>();
    for (Command command : commands) {
      List<String> known = all.computeIfAbsent(key(command), _ -> new ArrayList<>());
      String facts = LabFacts.of(command.exitCode, command.output);
      if (known.isEmpty() || !known.getLast().equals(facts)) {
        known.add(facts);
      }
    }
    return all;
  }
}
