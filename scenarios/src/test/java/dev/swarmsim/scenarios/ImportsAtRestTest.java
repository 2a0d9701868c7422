package dev.swarmsim.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.cli.Swarmsim;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each cluster file and swarm file of the repository without a fault. */
@Tag("slow")
class ImportsAtRestTest {
  private static final Path ROOT = Path.of("..");

  @TempDir Path directory;

  static List<Path> files() throws IOException {
    try (Stream<Path> all = Files.walk(ROOT)) {
      return all.filter(file -> file.toString().matches(".*\\.(cluster|swarm)(\\.gz)?"))
          .filter(file -> !file.toString().matches(".*/(target|node_modules|\\.[^./][^/]*)/.*"))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("files")
  void wholeWorkloadsAreReadyFromTheStart(Path file) throws IOException {
    String text = read(file);
    List<String> whole =
        file.toString().endsWith(".swarm")
            ? whole(SwarmFile.parse(text))
            : whole(ClusterFile.parse(text));
    // That file has only pods and volumes, so only the built-in checks apply to it.
    assertEquals(file.endsWith("parts.cluster"), whole.isEmpty(), whole::toString);
    String scenario =
        "scenario: 1\nname: rest\nends: 10m\ncluster: {from: copy}\nexpect:\n  always: "
            + whole.stream()
                .map(name -> "{that: ready(%s) == replicas(%s)}".formatted(name, name))
                .toList();
    Files.writeString(directory.resolve("copy"), text);
    Path run = Files.writeString(directory.resolve("rest.yaml"), scenario);
    var context =
        new CliContext(
            new TreeMap<>(),
            false,
            false,
            false,
            InputStream.nullInputStream(),
            () -> false,
            "swarmsim");
    var out = new StringWriter();
    var writer = new PrintWriter(out, true);

    int code =
        new Swarmsim(new WorldSimulator(), context)
            .execute(
                writer,
                writer,
                "run",
                run.toString(),
                "--failures",
                directory.resolve("failed").toString());

    assertEquals(0, code, out::toString);
  }

  private static String read(Path file) throws IOException {
    try (InputStream stored = Files.newInputStream(file);
        InputStream in = file.toString().endsWith(".gz") ? new GZIPInputStream(stored) : stored) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Returns the workloads whose stored status has all replicas ready, and no other. */
  private static List<String> whole(ClusterFile file) {
    var names = new ArrayList<String>();
    for (ApiKind kind : List.of(ApiKind.DEPLOYMENT, ApiKind.STATEFUL_SET)) {
      for (Tree one : file.capture().all(kind)) {
        if (allEqual(one, "spec.replicas", "status.replicas", "status.readyReplicas")) {
          names.add(one.key());
        }
      }
    }
    for (Tree one : file.capture().all(ApiKind.DAEMON_SET)) {
      if (allEqual(one, "status.desiredNumberScheduled", "status.numberReady")) {
        names.add(one.key());
      }
    }
    return names;
  }

  private static boolean allEqual(Tree workload, String desired, String... counts) {
    return workload.count(desired) > 0
        && Stream.of(counts).allMatch(path -> workload.count(path) == workload.count(desired));
  }

  /** Returns the services whose stored tasks all run, and are as many as the service asks for. */
  private static List<String> whole(SwarmFile file) {
    var names = new ArrayList<String>();
    for (Service service : file.objects().getServicesList()) {
      List<Task> desired =
          file.objects().getTasksList().stream()
              .filter(task -> task.getServiceId().equals(service.getId()))
              .filter(task -> task.getDesiredStateValue() <= TaskState.RUNNING_VALUE)
              .toList();
      if (!desired.isEmpty()
          && desired.stream().allMatch(task -> task.getStatus().getState() == TaskState.RUNNING)
          && (service.getSpec().hasGlobal()
              || desired.size() == service.getSpec().getReplicated().getReplicas())) {
        names.add(service.getSpec().getAnnotations().getName());
      }
    }
    return names;
  }
}
