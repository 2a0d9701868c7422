package dev.swarmsim.server.kube;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.swarmsim.kubernetes.etcd.RevisionStore;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpServer;
import dev.swarmsim.server.http.Limits;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.RecordingHandler;
import dev.swarmsim.server.threads.ThreadedHost;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the built-in kubectl with kubectl 1.34 on one cluster. Its clock is paused, and advances
 * only while a request waits. With {@code -Dswarmsim.record-kubectl=true}, it also writes each
 * {@link KubectlRecording}.
 */
@Tag("slow")
class RealKubectlTest {
  private static final Path FILES =
      Path.of("../simulator/kubectl/src/test/resources/kubectl").toAbsolutePath().normalize();
  private static final String AGE = "<invalid>|\\b\\d+[smhdy](\\d+[smhd])?\\b";

  @TempDir private Path home;
  private final List<Executable> comparisons = new ArrayList<>();
  private final HttpServer server = new HttpServer(Limits.DEFAULT);
  private WorldStage stage;
  private LiveWorld world;
  private ScenarioSpec scenario;
  private KubectlRecording recording;

  @BeforeEach
  void serve() throws IOException, InterruptedException, ScenarioException {
    boolean installed =
        new ProcessBuilder("sh", "-c", "kubectl version --client | grep -q v1.34").start().waitFor()
            == 0;
    assertTrue(
        installed || !KubectlRecording.REQUESTED, "recording needs kubectl 1.34 on the PATH");
    assumeTrue(installed, "kubectl 1.34 is not installed");
    scenario =
        ScenarioRunner.reader()
            .read("kube.yaml", "{scenario: 1, name: kube, cluster: {managers: 3, workers: 2}}");
    stage = WorldStage.open(scenario.runBy(OrchestratorProfile.KUBERNETES), RunOptions.DEFAULT, 0);
    world = new LiveWorld(stage, 0, true, new ThreadedHost());
    world.start(System::nanoTime);
    var urls = new LinkedHashMap<String, String>();
    for (String node : List.of("cp1", "cp2")) {
      var api = new KubeApi(world, node);
      HttpHandler stepped = request -> world.enterAsync(_ -> finish(api.handle(request)));
      var confined = new RecordingHandler(node, stepped, world, Journal.NONE);
      urls.put(
          node,
          "http://127.0.0.1:"
              + server
                  .openWithOptionalTls(
                      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), confined)
                  .address()
                  .getPort());
    }
    Kubeconfig.write(home.resolve("config"), urls);
  }

  @AfterEach
  void stop() {
    server.close();
    if (world != null) {
      world.close();
    }
  }

  @Test
  void readsAndRejectedCommandsPrintTheSame() throws IOException, InterruptedException {
    ours("apply -f shop");
    // From now on each age has two digits, so the columns keep their widths.
    world.skip(11 * Times.MINUTE).join();
    compareLines("reads", true);
  }

  @Test
  void descriptionsTemplatesAndWaitsPrintTheSame() throws IOException, InterruptedException {
    ours("apply -f shop -f more");
    world.skip(11 * Times.MINUTE).join();
    compareLines("kinds", true);
  }

  @Test
  void writesHaveTheSameEffects() throws IOException, InterruptedException {
    ours("create namespace real");
    ours("create namespace ours");
    startRecording(true);
    for (String line : lines("writes")) {
      world.skip(Times.MINUTE).join();
      compare(
          line, real("-n real " + line).replaceAll("\\breal\\b", "ours"), ours("-n ours " + line));
    }
    finishComparison("writes");
  }

  @Test
  void changesOfNodesPrintTheSame() throws IOException, InterruptedException {
    List<String> lines = lines("nodes");
    // The lines leave the cluster as they found it.
    List<String> printed = lines.stream().map(this::ours).toList();
    startRecording(true);
    for (int i = 0; i < lines.size(); i++) {
      compare(lines.get(i), real(lines.get(i)), printed.get(i));
    }
    finishComparison("nodes");
  }

  @Test
  void errorsWithoutAQuorumAreTheSame()
      throws IOException, InterruptedException, ScenarioException {
    Step crash = ScenarioRunner.reader().step(scenario.cluster(), "{crash: [m2, m3]}", "crash", 0);
    world.enter(_ -> stage.actStrictly(crash)).join();
    compareLines("no-quorum", false);
  }

  private static List<String> lines(String name) throws IOException {
    return Files.readAllLines(FILES.resolve(name + ".txt"));
  }

  private void compareLines(String name, boolean quorum) throws IOException, InterruptedException {
    startRecording(quorum);
    for (String line : lines(name)) {
      compare(line, real(line), ours(line));
    }
    finishComparison(name);
  }

  private void startRecording(boolean quorum) {
    recording = world.enter(_ -> new KubectlRecording(stage.nowNanos(), quorum, store())).join();
  }

  private RevisionStore store() {
    return KubeCluster.of(stage.cluster()).software().node("cp1").etcd().orElseThrow().store();
  }

  private void finishComparison(String name) throws IOException {
    recording.writeIfRequested(FILES.resolve("recorded"), name);
    assertAll(comparisons);
  }

  private void compare(String line, String real, String ours) {
    // The real kubectl keeps the containers in a map of Go, whose order is random.
    UnaryOperator<String> order =
        line.contains("--all-containers")
            ? output -> output.lines().sorted().collect(Collectors.joining("\n"))
            : output -> output;
    comparisons.add(() -> assertEquals(order.apply(masked(real)), order.apply(masked(ours)), line));
  }

  /**
   * The real kubectl takes the ages of a description from the real clock, which changes the widths
   * of those tables.
   */
  private static String masked(String output) {
    return output
        .lines()
        .map(line ->
            line.matches("  (Type .* Age|---- +------ +----|Normal|Warning) .*")
                    || line.matches(".* (Normal|Warning) +\\w+ +\\w+/.*")
                ? line.replaceAll(" +", " ")
                : line)
        .map(line -> line.replaceAll(AGE, "AGE"))
        .collect(Collectors.joining("\n"));
  }

  /** Runs events until a future is complete. Call it on the world's thread. */
  private <T> CompletableFuture<T> finish(CompletableFuture<T> future) {
    long deadlineNanos = stage.nowNanos() + 10 * Times.MINUTE;
    while (!future.isDone()) {
      assertTrue(stage.nowNanos() < deadlineNanos, "no result after ten virtual minutes");
      stage.runTo(stage.nextNanos());
    }
    return future;
  }

  private String ours(String line) {
    var files = new ScenarioFiles(new TreeMap<>(), Optional.of(FILES));
    CommandClient.Result result =
        world
            .enterAsync(_ ->
                finish(
                    KubeCluster.of(stage.cluster())
                        .software()
                        .kubectl(files, (_, _) -> {})
                        .run("cp1", line)))
            .join();
    return printed(result.exitCode(), result.stdout(), result.stderr());
  }

  private String real(String line) throws IOException, InterruptedException {
    var command =
        new ArrayList<>(List.of("kubectl", "--kubeconfig", home.resolve("config").toString()));
    command.addAll(DockerCommandLine.parse(line));
    var builder =
        new ProcessBuilder(command)
            .directory(FILES.toFile())
            .redirectOutput(home.resolve("out").toFile())
            .redirectError(home.resolve("err").toFile());
    builder.environment().putAll(Map.of("HOME", home.toString(), "TZ", "UTC"));
    Process process = builder.start();
    process.getOutputStream().close();
    while (!process.waitFor(20, TimeUnit.MILLISECONDS)) {
      // These commands wait on a stream, and print the same however long that takes.
      if (line.matches("(-n real )?(delete|drain|logs|exec) .*")) {
        world.skip(Times.SECOND).join();
      }
    }
    String printed =
        printed(
            process.exitValue(),
            Files.readString(home.resolve("out")),
            Files.readString(home.resolve("err")));
    recording.add(line, printed);
    return printed;
  }

  private static String printed(int exitCode, String stdout, String stderr) {
    return stdout + "[stderr]\n" + stderr + "[exit " + exitCode + "]";
  }
}
