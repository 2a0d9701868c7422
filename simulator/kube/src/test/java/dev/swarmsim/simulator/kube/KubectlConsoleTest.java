package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.kubectl.KubectlCli;
import dev.swarmsim.simulator.kubectl.Replayed;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.CommandConsole;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The built-in kubectl as a program of a machine's shell. */
class KubectlConsoleTest {
  private static final String SETTINGS =
      "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {a: '%s'}}";

  private final Map<String, String> files = new TreeMap<>();
  private final Map<String, String> variables = new TreeMap<>();
  private final Deque<UnaryOperator<String>> edits = new ArrayDeque<>();
  private final List<String> opened = new ArrayList<>();
  private String machine = "cp1";
  private WorldStage stage;

  private final class Console implements CommandConsole {
    private final StringBuilder output = new StringBuilder();
    private final Optional<String> input;
    private final CommandClient.Running running;

    Console(String line, Optional<String> input) {
      this.input = input;
      this.running = client().start(machine, DockerCommandLine.parse(line), this);
    }

    @Override
    public Optional<String> input() {
      return input;
    }

    @Override
    public Map<String, String> variables() {
      return variables;
    }

    @Override
    public void print(String text) {
      output.append(text);
    }

    @Override
    public void printError(String text) {
      output.append(text);
    }

    @Override
    public Optional<String> read(String path) {
      return Optional.ofNullable(files.get(path));
    }

    @Override
    public List<String> list(String directory) {
      return files.keySet().stream()
          .filter(path -> path.startsWith(directory + "/"))
          .map(path -> path.substring(directory.length() + 1))
          .toList();
    }

    @Override
    public void write(String path, String content) {
      files.put(path, content);
    }

    @Override
    public CompletableFuture<Optional<String>> edit(String name, String text) {
      opened.add(text);
      return CompletableFuture.completedFuture(
          Optional.ofNullable(edits.poll()).map(edit -> edit.apply(text)));
    }

    /** Returns the output, and after it an exit code other than 0. */
    String finish() {
      assertTrue(stage.await(running.result(), 3 * Times.MINUTE), output.toString());
      CommandClient.Result result = running.result().join();
      assertEquals("", result.output());
      return output + (result.exitCode() == 0 ? "" : "[" + result.exitCode() + "]");
    }
  }

  @BeforeEach
  void open() throws ScenarioException {
    stage =
        KubeRun.open(
            KubeRun.READER.read(
                "test",
                "{scenario: 1, name: console, cluster: {orchestrator: kubernetes, managers: 1,"
                    + " workers: 1}}"),
            RunOptions.DEFAULT);
  }

  private KubectlCli client() {
    return KubeCluster.of(stage.cluster())
        .software()
        .kubectl(new ScenarioFiles(new TreeMap<>(), Optional.empty()), (_, _) -> {});
  }

  private Console start(String line) {
    return new Console(line, Optional.empty());
  }

  private String kubectl(String line) {
    return start(line).finish();
  }

  private String piped(String input, String line) {
    return new Console(line, Optional.of(input)).finish();
  }

  private String withoutConsole(String line) {
    CompletableFuture<CommandClient.Result> result = client().run(machine, line);
    assertTrue(stage.await(result, Times.MINUTE));
    return result.join().output();
  }

  private void runPod(String words) {
    kubectl("run web " + words);
    assertEquals(
        "pod/web condition met\n", kubectl("wait --for=condition=Ready pod/web --timeout=2m"));
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  @Test
  void manifestsComeFromTheInputAndTheFilesOfTheConsole() {
    assertEquals("configmap/settings created\n", piped(SETTINGS.formatted(1), "apply -f -"));
    files.put("dir/a.yaml", SETTINGS.formatted(2));
    files.put("dir/deep/b.yaml", "not read");
    assertEquals("configmap/settings configured\n", kubectl("apply -f dir"));
    assertContains("\"<<<\" not found", kubectl("get cm <<< settings"));
    assertEquals("error: the path \"nope\" does not exist\n[1]", kubectl("apply -f nope"));
  }

  @Test
  void watchPrintsEachChangeUntilItIsInterrupted() {
    Console watch = start("get pods -w");
    runPod("--image=nginx");
    List<String> rows = watch.output.toString().lines().toList();
    assertEquals("NAME   READY   STATUS    RESTARTS   AGE", rows.getFirst());
    assertTrue(rows.getLast().startsWith("web    1/1     Running             0 "), rows.toString());
    watch.running.interrupt().run();
    kubectl("delete pod web");
    assertEquals(String.join("\n", rows) + "\n[130]", watch.finish());
  }

  @Test
  void watchEndsWithItsServer() {
    Console watch = start("get namespace default -w -o name");
    stage.runTo(stage.nowNanos() + Times.SECOND);
    stage.crash(List.of("cp1"));
    assertEquals("namespace/default\n", watch.finish());
  }

  @Test
  void eventsAreListedAndWatchedForOneObject() {
    Console watch = start("events --for pod/web -w");
    runPod("--image=nginx");
    assertContains("Scheduled   Pod/web", watch.output.toString());
    assertContains("Scheduled   Pod/web", kubectl("events --for pod/web"));
    assertEquals(
        "No events found in default namespace.\n", kubectl("events --for pod/web --types=Warning"));
  }

  @Test
  void followedLogGrowsUntilItsContainerEnds() {
    runPod("--image=busybox --restart=Never -- sh -c 'echo one; sleep 60; echo two'");
    Console log = start("logs -f -l run=web --all-containers");
    stage.runTo(stage.nowNanos() + 5 * Times.SECOND);
    assertEquals("one\n", log.output.toString());
    assertEquals("one\ntwo\n", log.finish());
  }

  @Test
  void waitEndsWithItsConditionOrItsTimeout() {
    Console created = start("wait --for=create cm/settings");
    piped(SETTINGS.formatted(1), "create -f -");
    assertEquals("configmap/settings condition met\n", created.finish());
    assertEquals(
        "error: timed out waiting for the condition on configmaps/settings\n[1]",
        kubectl("wait --for=jsonpath={.data.a}=2 cm/settings"));
    Console deleted = start("wait --for=delete cm/settings");
    stage.runTo(stage.nowNanos() + Times.SECOND);
    kubectl("delete cm settings");
    assertEquals("configmap/settings condition met\n", deleted.finish());
  }

  @Test
  void editReopensAnInvalidObjectAndSavesAValidOne() {
    kubectl("create deployment web --image=nginx");
    assertEquals("Edit cancelled, no changes made.\n", kubectl("edit deploy/web"));
    edits.add(text -> text.replaceFirst("replicas: 1", "replicas: -1"));
    edits.add(text -> text.replace("replicas: -1", "replicas: 3"));
    assertEquals("deployment.apps/web edited\n", kubectl("edit deploy/web"));
    assertContains("# The Deployment \"web\" is invalid: spec.replicas", opened.getLast());
    assertEquals("3", kubectl("get deploy/web --template={{.spec.replicas}}"));
    edits.add(_ -> "a: [");
    assertContains("no valid changes were saved.\n[1]", kubectl("edit deploy/web"));
  }

  @Test
  void namespaceOfAContextHoldsOnOneMachine() {
    String current = "config view --minify -o jsonpath={..namespace}";
    assertEquals(
        "Context \"cp1\" modified.\n", kubectl("config set-context --current --namespace=shop"));
    assertEquals("shop", kubectl(current));
    assertEquals("No resources found in shop namespace.\n", kubectl("get pods"));
    assertContains("in default namespace", withoutConsole("get pods"));
    machine = "w1";
    kubectl("config use-context cp1");
    assertEquals("default", kubectl(current));
  }

  @Test
  void workerReachesTheClusterOnceItHasAContext() {
    machine = "w1";
    assertContains(
        "Client Version: v1.34.3+swarmsim\nThe connection to the server localhost:8080",
        kubectl("version"));
    assertEquals("Switched to context \"cp1\".\n", kubectl("config use-context cp1"));
    assertContains("Server Version: v1.34.3", kubectl("version"));
    assertEquals(
        "Kubernetes control plane is running at https://cp1:6443\n", kubectl("cluster-info"));
    variables.put("KUBECONFIG", "other.yaml");
    assertContains("localhost:8080 was refused", kubectl("get pods"));
  }

  @Test
  void attachedRunPrintsItsOutputAndRemovesItsPod() {
    String run = "run test --image=busybox --rm --restart=Never ";
    String deleted = "pod \"test\" deleted from default namespace\n";
    assertEquals("hi\n" + deleted, kubectl(run + "-it -- echo hi"));
    assertEquals(
        "hi\n" + deleted + "pod default/test terminated (Error)\n[3]",
        piped("echo hi; exit 3\n", run + "-i -- sh"));
    assertEquals("typed\n" + deleted, piped("typed\n", run + "-i -- cat"));
    assertEquals("hi\n" + deleted, kubectl("run test --image=busybox --rm -it -- echo hi"));
  }

  @Test
  void attachPrintsOnlyNewOutput() {
    runPod("--image=busybox --restart=Never -- sh -c 'echo one; sleep 60; echo two'");
    assertEquals("two\n", kubectl("attach web"));
  }

  @Test
  void execPassesOnItsInput() {
    runPod("--image=nginx");
    assertEquals("typed\n", piped("typed\n", "exec -i web -- cat"));
  }

  @Test
  void copyMovesFilesInBothDirections() {
    runPod("--image=nginx");
    files.put("site/css/a.css", "body {}\n");
    assertEquals("", kubectl("cp site default/web:/tmp"));
    assertEquals("", kubectl("cp web:/tmp/site/css/a.css back.css"));
    assertEquals("body {}\n", files.get("back.css"));
    assertContains("is a directory", kubectl("cp web:/tmp/site all"));
  }

  @Test
  void replaceUpdatesAnObjectAndWithForceCreatesItAgain() {
    String uid = "get cm settings -o jsonpath={.metadata.uid}";
    piped(SETTINGS.formatted(1), "create -f -");
    String first = kubectl(uid);
    assertEquals("configmap/settings replaced\n", piped(SETTINGS.formatted(2), "replace -f -"));
    assertEquals(first, kubectl(uid));
    assertContains("deleted", piped(SETTINGS.formatted(3), "replace --force -f -"));
    assertFalse(first.equals(kubectl(uid)));
    assertEquals("3", kubectl("get cm settings -o jsonpath={.data.a}"));
  }

  @Test
  void everyKindIsListedAndDescribed() {
    kubectl("create deployment web --image=nginx");
    assertContains("autoscaled", kubectl("autoscale deployment web --max=3 --cpu=50%"));
    assertContains("<unknown> / 50%", kubectl("describe hpa web"));
    for (String kind : kubectl("api-resources -o name").lines().toList()) {
      String text = kubectl("describe -A " + kind);
      assertTrue(text.contains("Name:") || text.contains("No resources found"), kind + ": " + text);
    }
  }

  @Test
  void whatCannotWorkIsRejectedWithARemedy() {
    assertContains("`kubectl describe node`", kubectl("top pod"));
    assertContains("can type only into sh or bash", kubectl("exec -it web -- /bin/sh"));
    assertContains("can type only into sh or bash", kubectl("run -it web --image=busybox"));
    assertContains("`kubectl patch` or `kubectl apply`", withoutConsole("edit deploy/web"));
    assertContains("--watch only in the shell", withoutConsole("get pods -w"));
  }

  @Test
  void replayOfAnEarlierSessionRejectsTheLaterWrites() {
    kubectl("create deployment web --image=nginx");
    for (String line :
        List.of(
            "autoscale deploy web --max=3",
            "run a --image=nginx --attach",
            "create cm a -o go-template=x",
            "replace -f -",
            "patch deploy web --subresource=scale -p {}")) {
      assertTrue(Replayed.mayUseLaterCommand(line), line);
      assertContains("does not have", withoutConsole(Replayed.FIRST_COMMANDS.flag() + line));
    }
    assertContains("created", withoutConsole(Replayed.FIRST_COMMANDS.flag() + "create cm a"));
  }
}
