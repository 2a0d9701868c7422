package dev.swarmsim.cli.operate;

import static dev.swarmsim.cli.operate.ImportFixtures.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.kubectl.text.GoYaml;
import dev.swarmsim.simulator.text.json.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Imports outages that were recorded from dockerd 20.10 and from the control plane of Kubernetes
 * 1.34, whose kubelets were scripted.
 */
class ImportEventsTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final Path OUTAGES = Path.of("src/test/resources/outages").toAbsolutePath();
  private static final Pattern STEP =
      Pattern.compile("- \\{at: [\\w.]+, (?!shuffle)(?:docker: |kubectl: )?(.*?)(?: --ignore.*)?}");

  @TempDir private Path home;

  private static String recorded(String name) throws IOException {
    return Files.readString(OUTAGES.resolve(name));
  }

  private TestTerminal.CommandResult type(String events, String cluster) {
    return ImportFixtures.shell(home)
        .typing(events)
        .type(
            "import",
            "--events",
            "-",
            OUTAGES.resolve(cluster).toString(),
            "-o",
            home.resolve("outage.yaml").toString());
  }

  private String imported(String events, String cluster) throws IOException {
    TestTerminal.CommandResult result = type(events, cluster);
    assertEquals(0, result.exitCode(), result.err());
    return Files.readString(home.resolve("outage.yaml"));
  }

  private TestTerminal.CommandResult run(String scenario) throws IOException {
    Path file = Files.writeString(home.resolve("outage.yaml"), scenario);
    return ImportFixtures.shell(home)
        .type("run", file.toString(), "--html", home.resolve("run.html").toString());
  }

  private static List<String> steps(String scenario) {
    return STEP.matcher(scenario).results().map(step -> step.group(1)).toList();
  }

  /** Returns an event of Kubernetes, some seconds after the import. */
  private static Tree event(int seconds, String object, String reason, String message) {
    String[] names = object.split(" ", -1);
    String time = Instant.parse("2026-12-31T22:00:00Z").plusSeconds(seconds).toString();
    return Tree.of(
        "apiVersion",
        "v1",
        "firstTimestamp",
        time,
        "involvedObject",
        Tree.of("kind", names[0], "name", names[1], "namespace", "shop"),
        "kind",
        "Event",
        "lastTimestamp",
        time,
        "message",
        message,
        "reason",
        reason);
  }

  private static Tree ofKubelet(int seconds, String reason, String message) {
    return event(seconds, "Node w1", reason, message)
        .put("source", Tree.of("component", "kubelet", "host", "w1"));
  }

  private static Tree pull(int seconds, String pod, String image) {
    return event(seconds, "Pod " + pod, "Pulling", "Pulling image \"" + image + "\"")
        .with("involvedObject.fieldPath", "spec.containers{main}");
  }

  private static Tree list(List<Tree> events) {
    return Tree.of("apiVersion", "v1", "items", events, "kind", "List");
  }

  private String importedEvents(Tree... events) throws IOException {
    return imported(list(List.of(events)).toString(), "before.cluster");
  }

  @ParameterizedTest
  @ValueSource(strings = {"before.swarm", "after.swarm"})
  void swarmsCausesBecomeSteps(String cluster) throws IOException {
    String scenario = imported(recorded("events.txt"), cluster);

    assertEquals(
        List.of(
            "service update --detach --image busybox:missing2 api",
            "crash: node4",
            "crash: node2",
            "restart: node4",
            "crash: node3",
            "restart: node2",
            "restart: node3",
            "node update --availability drain node6",
            "crash: node5"),
        steps(scenario));
    assertContains("there are none without a quorum", scenario);
    assertEquals(cluster.startsWith("after"), scenario.contains("node5 was ready"));
    assertEquals(0, run(scenario).exitCode());
  }

  @ParameterizedTest
  @ValueSource(strings = {"before.cluster", "after.cluster"})
  @Tag("slow")
  void controllersActionsDoNotBecomeSteps(String cluster) throws IOException {
    String scenario = imported(recorded("events.json"), cluster);

    assertEquals(
        List.of(
            "scale deployment/web --replicas=5 -n shop",
            "scale statefulset/db --replicas=3 -n shop",
            "set image daemonset/agent main=busybox:v2 -n infra",
            "set image statefulset/db main=busybox:v2 -n shop",
            "set image deployment/web main=busybox:v2 -n shop",
            "crash: w1",
            "drain w2",
            "set image deployment/api main=busybox:missing2 -n shop",
            "uncordon w2",
            "restart: w1",
            "scale deployment/web --replicas=2 -n shop",
            "scale statefulset/db --replicas=1 -n shop"),
        steps(scenario));
    assertContains("{time: 3m, that: \"running(shop/web) >= 5\"}", scenario);
    assertContains("RegisteredNode (5)", scenario);
    assertEquals(0, run(scenario).exitCode());
  }

  @Test
  void usersChangesBecomeStepsAndAutomaticRollbackDoesNot() throws IOException {
    String scenario = imported(recorded("changes.txt"), "changes.swarm");

    assertEquals(
        List.of(
            "service update --detach --image busybox:v2 a",
            "service rollback --detach a",
            "service update --detach --image busybox:missing b",
            "node update --role manager node2",
            "node rm --force node3",
            "service rm a"),
        steps(scenario));
    assertEquals(0, run(scenario).exitCode());
  }

  @Test
  @Tag("slow")
  void undoRestartAndRemovedNodeBecomeSteps() throws IOException {
    String scenario = imported(recorded("changes.json"), "changes.cluster");

    assertEquals(
        List.of(
            "set image deployment/web main=busybox:missing2 -n shop",
            "set image deployment/api main=busybox:missing2 -n shop",
            "set image deployment/auth main=busybox:missing3 -n shop",
            "scale deployment/cart --replicas=0 -n shop",
            "set image daemonset/agent main=busybox:missing2 -n shop",
            "set image deployment/web main=busybox:v1 -n shop",
            "set image deployment/api main=busybox:v1 -n shop",
            "set image deployment/auth main=busybox:v3 -n shop",
            "scale deployment/cart --replicas=2 -n shop",
            "set image daemonset/agent main=busybox:v1 -n shop",
            "rollout restart statefulset/db -n shop",
            "rollout restart deployment/cart -n shop",
            "rollout restart daemonset/agent -n shop",
            "drain w1",
            "delete node w1 --wait=false"),
        steps(scenario));
    assertContains("the outcome of a rollout or of scaling is not checked", scenario);
    assertEquals(0, run(scenario).exitCode());
  }

  @Test
  void oldImageIsAnUndoOnlyInAPodThatWasUpdated() throws IOException {
    Tree update = pull(0, "db-1", "busybox:v2");
    Tree eviction = event(50, "Pod db-0", "Killing", "Stopping container main");
    String step = "set image statefulset/db main=busybox:v2 -n shop";

    assertEquals(
        List.of(step), steps(importedEvents(update, eviction, pull(60, "db-0", "busybox:v1"))));
    assertEquals(
        List.of(step, step.replace("v2", "v1")),
        steps(importedEvents(update, pull(60, "db-1", "busybox:v1"))));
  }

  @Test
  void deploymentThatIsChangedAtZeroIsScaledUpAgain() throws IOException {
    String scenario =
        importedEvents(
            event(
                0,
                "Deployment web",
                "ScalingReplicaSet",
                "Scaled down replica set web-6cdf444646 from 3 to 0"),
            event(
                60,
                "Deployment web",
                "ScalingReplicaSet",
                "Scaled up replica set web-b from 0 to 2"),
            pull(61, "web-b-c", "busybox:v2"));

    assertEquals(
        List.of(
            "scale deployment/web --replicas=0 -n shop",
            "set image deployment/web main=busybox:v2 -n shop",
            "scale deployment/web --replicas=2 -n shop"),
        steps(scenario));
  }

  @Test
  void recreateBeginsWhenTheOldPodsAreStopped() throws IOException {
    // The import is from 01:17.
    int start = 4 * 3600;
    Tree events =
        list(
            List.of(
                event(
                    start,
                    "Deployment cart",
                    "ScalingReplicaSet",
                    "Scaled down replica set cart-75ff78899d from 3 to 0"),
                event(
                    start + 31,
                    "Deployment cart",
                    "ScalingReplicaSet",
                    "Scaled up replica set cart-b from 0 to 3")));

    String scenario = imported(events.toString(), "changes.cluster");

    assertEquals(List.of("rollout restart deployment/cart -n shop"), steps(scenario));
    assertContains("02:00:00Z Deployment shop/cart", scenario);
  }

  @Test
  void formOrderAndRepetitionOfDockersEventsDoNotMatter() throws IOException {
    String expected = imported(recorded("events.txt"), "before.swarm");
    var lines =
        new ArrayList<>((recorded("events.txt") + recorded("events.jsonl")).lines().toList());
    Collections.shuffle(lines, new SplittableRandom(SEED));
    String indented = Json.pretty(recorded("events.jsonl").lines().map(Json::parse).toList());

    assertEquals(expected, imported("\ufeff" + String.join("\r\n", lines), "before.swarm"));
    assertEquals(expected, imported(indented, "before.swarm"));
  }

  @Test
  void formOrderAndRepetitionOfKubectlsEventsDoNotMatter() throws IOException {
    Tree lost = event(0, "Node w1", "NodeNotReady", "");
    Tree back = ofKubelet(90, "NodeReady", "");
    String expected = importedEvents(lost, back);
    String watched = Tree.of("object", back, "type", "ADDED") + "\n" + lost;

    assertContains("{at: 1m, crash: w1}", expected);
    assertContains("{time: 1m48s, that: \"node(w1) == down\"}", expected);
    assertEquals(expected, imported(GoYaml.of(list(List.of(back, lost, back))), "before.cluster"));
    assertEquals(
        expected, imported(watched.replace("involvedObject", "regarding"), "before.cluster"));
  }

  @Test
  void eventsThatAreCutOffAreUsedAndNamed() throws IOException {
    String json =
        list(List.of(
                event(0, "Node w1", "NodeNotReady", ""), event(9, "Node w2", "NodeNotReady", "")))
            .toString();
    String text = recorded("events.txt").strip();

    String cluster = imported(json.substring(0, json.length() - 30), "before.cluster");
    String swarm = imported(text.substring(0, text.length() - 9), "before.swarm");

    assertEquals(List.of("crash: w1"), steps(cluster));
    assertContains("damaged or cut off", cluster);
    assertFalse(steps(swarm).contains("crash: node5"));
    assertContains("1 line of standard input without a whole event", swarm);
  }

  @Test
  void missingBeginningIsNamed() throws IOException {
    String yaml =
        GoYaml.of(
            list(
                List.of(
                    event(0, "Node w1", "NodeNotReady", ""),
                    event(9, "Node w2", "NodeNotReady", ""))));

    String scenario = imported(yaml.substring(yaml.indexOf("  lastTimestamp")), "before.cluster");

    assertEquals(List.of("crash: w2"), steps(scenario));
    assertContains("cut off at line 1", scenario);
  }

  @Test
  void startOfAKubeletIsNoSecondFailure() throws IOException {
    String scenario =
        importedEvents(
            event(0, "Node w1", "NodeNotReady", ""),
            ofKubelet(60, "Starting", "Starting kubelet."),
            ofKubelet(61, "Rebooted", ""),
            ofKubelet(62, "NodeNotReady", ""),
            ofKubelet(72, "NodeReady", ""));

    assertEquals(List.of("crash: w1", "restart: w1"), steps(scenario));
    assertContains("node(w1) == ready", scenario);
  }

  @ParameterizedTest
  @ValueSource(strings = {"to 1", "to 1 from 3", "from 3 to 1"})
  void scalingIsReadInTheWordsOfEachVersion(String sizes) throws IOException {
    String scenario =
        importedEvents(
            event(
                0,
                "Deployment web",
                "ScalingReplicaSet",
                "Scaled down replica set web-6cdf444646 " + sizes));

    assertEquals(List.of("scale deployment/web --replicas=1 -n shop"), steps(scenario));
    assertContains("no effect that can be checked", scenario);
  }

  @Test
  void textOfAnEventStaysText() throws IOException {
    String text = "x\nverdict:\u2028<b>$HOME'\u001b";
    String scenario =
        importedEvents(
            event(0, "Node " + text, "NodeNotReady", ""),
            event(0, "Pod p", text, text),
            event(1, "Pod db-0", "Pulling", "Pulling image \"a --all\"")
                .with("involvedObject.fieldPath", "spec.containers{main}"),
            event(2, "Node w1", "NodeNotReady", text));

    assertEquals(List.of("crash: w1"), steps(scenario));
    assertContains("not in the import: x verdict: <b>$HOME'\n", scenario);
    assertEquals(0, run(scenario).exitCode());
  }

  @Test
  void effectThatComesEarlyOrNeverFailsTheRun() throws IOException {
    String scenario = importedEvents(event(0, "Node w1", "NodeNotReady", ""));

    TestTerminal.CommandResult early = run(scenario.replace("at: 1m,", "at: 9s,"));
    TestTerminal.CommandResult never =
        run(scenario.replace("crash: w1", "crash: w2").replace("== down", "== ready"));

    assertEquals(1, early.exitCode());
    assertContains("s earlier", early.line("node(w1) == down"));
    assertContains("too few ran for", early.out());
    assertEquals(1, never.exitCode());
    assertContains(
        "<td>node(w1) == ready<td>1m48s<td>-<td>did not happen",
        Files.readString(home.resolve("run.html")));
  }

  @Test
  void eventsWithoutAScenarioGetTheReason() throws IOException {
    assertContains(
        "only rounded ages", type("LAST SEEN   TYPE   REASON   OBJECT\n", "before.cluster").err());
    assertContains("found no events", type(list(List.of()).toString(), "before.cluster").err());
    assertContains(
        "Pod BackOff (1)",
        type(event(0, "Pod p", "BackOff", "").toString(), "before.cluster").err());
    assertContains(
        "the events are from swarm", type(recorded("events.txt"), "before.cluster").err());
    assertContains(
        "also name an import",
        ImportFixtures.shell(home)
            .type("import", "--events", OUTAGES.resolve("events.txt").toString(), "-o", "-")
            .err());
    assertFalse(Files.exists(home.resolve("outage.yaml")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("slow")
  void threeHundredThousandEventsFitIntoASmallHeap(boolean pulls)
      throws IOException, InterruptedException {
    Path file = home.resolve("many.json");
    try (var out = Files.newBufferedWriter(file)) {
      out.write("{\"items\":[" + event(0, "Node w1", "NodeNotReady", ""));
      for (int i = 0; i < 300_000; i++) {
        // Each is of a kind that is kept, and about another pod of an imported workload.
        Tree started =
            event(
                i / 1_000,
                "Pod web-6cdf444646-" + i / 2,
                i % 2 == 0 ? "Started" : "Killing",
                "Stopping container main");
        Tree pull =
            pull(i / 1_000, "agent-" + i, "busybox:v1").with("involvedObject.namespace", "infra");
        out.write(
            ","
                + (pulls ? pull : started)
                    .with("involvedObject.fieldPath", "spec.containers{main}")
                    .put("source", Tree.of("component", "kubelet", "host", "w2")));
      }
      out.write("]}");
    }

    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx128m",
                "-cp",
                System.getProperty("java.class.path"),
                "dev.swarmsim.cli.Main",
                "import",
                "--events",
                file.toString(),
                OUTAGES.resolve("before.cluster").toString(),
                "-o",
                "-")
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertEquals(0, process.waitFor(), output);
    assertContains("read 300,001 events: 1 cause", output);
  }
}
