package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Files that older versions stored, opened by every command that takes them.
 *
 * <p>A corrected behaviour changes trace hashes, so the tests do not require an old run to repeat.
 * They require each command to say correctly whether it does.
 */
@Tag("every-sample")
class OlderFilesTest {
  private static final Path STORED = Path.of("src/test/resources/stored");
  private static final Path SESSION =
      Path.of("../scenarios/src/test/resources/recorded/session-6a13389");
  private static final String OTHER_VERSION = "recorded by another version: swarmsim 0.1.0";

  @TempDir private Path directory;
  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  @BeforeEach
  void copy() throws IOException {
    copy(STORED, directory);
    copy(SESSION, directory.resolve("session"));
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> files = Files.walk(from)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = to.resolve(from.relativize(file));
        Files.createDirectories(copy.getParent());
        Files.copy(file, copy);
      }
    }
  }

  private String at(String name) {
    return directory.resolve(name).toString();
  }

  static Stream<String> runs() {
    return Stream.of("70f2199", "6a13389")
        .flatMap(commit -> Stream.of("run", "until", "failed").map(run -> commit + "/" + run));
  }

  /** Returns whether this build gives the lock file the trace hash that it records. */
  private boolean repeats(String run) throws IOException {
    String lock = at(run + "/run.lock.yaml");
    Matcher hash = Pattern.compile("# hash: +(\\w+)").matcher(Files.readString(Path.of(lock)));
    assertTrue(hash.find());
    var ran =
        run.endsWith("until")
            ? shell.type("run", lock, "--failures", "off", "--until", "4s")
            : shell.type("run", lock, "--failures", "off");
    return ran.out().contains("trace " + hash.group(1));
  }

  private String comparison(String run) throws IOException {
    return "\nthe new run "
        + (repeats(run) ? "matches the recorded trace " : "differs from the recording");
  }

  @ParameterizedTest
  @MethodSource("runs")
  void recordedRunIsReplayed(String run) throws IOException {
    boolean same = repeats(run);

    var result = shell.type("replay", at(run));

    assertEquals(
        same ? ExitCode.SUCCESS : ExitCode.REPLAY_DIFFERED, result.exitCode(), result.out());
    assertTrue(result.out().startsWith(OTHER_VERSION), result.out());
    assertTrue(result.out().contains(same ? "\nreplayed  " : "first difference: "), result.out());
    assertEquals("", result.err());
  }

  @ParameterizedTest
  @MethodSource("runs")
  void otherCommandsAnnounceANewRunAndCompareItsTrace(String run) throws IOException {
    String comparison = comparison(run);
    var commands =
        List.of(
            List.of("report", at(run), "-o", at("page.html")),
            List.of("explain", at(run), "elections"),
            List.of("inspect", at(run)),
            List.of("cause", at(run), "--rolls", "1", "--points", "2"),
            List.of("shrink", at(run), "--wall", "1s", "-o", at("small.yaml")));

    for (List<String> command : commands) {
      var result = shell.type(command.toArray(String[]::new));

      // A run that --until has stopped before its expectations is undecided.
      boolean stopped = run.endsWith("until") && result.exitCode() == ExitCode.UNDECIDED;
      assertTrue(result.exitCode() <= ExitCode.CHECK_FAILED || stopped, command + result.err());
      assertTrue(result.err().startsWith(OTHER_VERSION), command + result.err());
      assertTrue(result.err().contains(comparison), result.err());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"70f2199/run", "6a13389/run"})
  void stepComparesTheTracesAtItsEnd(String run) throws IOException {
    String comparison = comparison(run);

    var whole = shell.typing("to 1m\nquit\n").type("step", at(run));
    var part = shell.typing("next\nquit\n").type("step", at(run));

    assertTrue(whole.err().startsWith(OTHER_VERSION), whole.err());
    assertTrue(whole.err().contains(comparison), whole.err());
    assertFalse(part.err().contains("trace"), part.err());
  }

  @ParameterizedTest
  @MethodSource("runs")
  void lockFileIsStillAScenario(String run) {
    String lock = at(run + "/run.lock.yaml");

    var ran = shell.type("run", lock, "--failures", "off");
    var valid = shell.type("validate", lock);

    // The winner of the election in a failed run depends on the build.
    int worst = run.endsWith("failed") ? ExitCode.CHECK_FAILED : ExitCode.SUCCESS;
    assertTrue(ran.exitCode() <= worst, ran.out());
    assertEquals("", ran.err());
    assertEquals("valid    " + lock + "\n", valid.out());
  }

  @Test
  @Tag("slow")
  void sessionIsReplayedAndShown() {
    var replayed = shell.type("replay", at("session"));
    var report = shell.type("report", at("session"), "-o", at("page.html"));
    var explained = shell.type("explain", at("session"), "web");
    var inspected = shell.type("inspect", at("session"));

    assertTrue(
        List.of(ExitCode.SUCCESS, ExitCode.REPLAY_DIFFERED).contains(replayed.exitCode()),
        replayed.err());
    assertTrue(replayed.out().contains("another version"), replayed.out());
    assertEquals(ExitCode.SUCCESS, report.exitCode(), report.err());
    assertTrue(explained.out().contains("web.3"), explained.out() + explained.err());
    assertTrue(inspected.out().contains("m2"), inspected.out() + inspected.err());
  }

  @Test
  void sessionWithALessonAndWrongActionsReplays() {
    var result = shell.type("replay", at("6a13389/lesson-session"));

    // Another version may have other events, but each request keeps its status.
    assertTrue(
        List.of(ExitCode.SUCCESS, ExitCode.REPLAY_DIFFERED).contains(result.exitCode()),
        result.err());
    assertFalse(result.out().matches("(?s).*call \\d+, .*"), result.out());
    Golden.check("lesson-session-hash.txt", traceHash(result.out()));
  }

  private static String traceHash(String output) {
    return output.replaceFirst("(?s).*trace ([0-9a-f]{16}).*", "$1\n");
  }

  @Test
  void lessonStillHolds() {
    var result = shell.type("lesson", at("6a13389/lesson.yaml"), "-o", at("lesson.html"));

    assertEquals(ExitCode.SUCCESS, result.exitCode(), result.out() + result.err());
    assertTrue(Files.exists(directory.resolve("lesson.html")));
  }

  @Test
  @Tag("slow")
  void swarmFileWorksWithEveryAdviceCommand() throws IOException {
    String swarm = at("6a13389/small.swarm");
    Files.writeString(directory.resolve("new.yml"), "services: {api: {image: nginx}}\n");
    var expected =
        Map.of(
            List.of("survive", swarm), "db",
            List.of("safe", swarm, "w1", "--to", "drain"), "db",
            List.of("reboots", swarm), "w1",
            List.of("rebalance", swarm), "",
            List.of("recover", swarm, "--down", "m2,m3"), "--force-new-cluster",
            List.of("plan", "--on", swarm, "-c", at("new.yml"), "shop"), "shop_api");

    expected.forEach((command, text) -> {
      var result = shell.type(command.toArray(String[]::new));

      assertEquals("", result.err(), command.toString());
      assertTrue(!result.out().isEmpty() && result.out().contains(text), command + result.out());
    });
  }

  @Test
  void statusOfShardsIsRead() {
    var status = shell.type("fuzz", "--status", at("6a13389/night"));
    var merged = shell.type("fuzz", "--merge", at("6a13389/night"));

    assertEquals("", status.err());
    assertTrue(status.out().startsWith("8 of 8 runs, 5 failed; shards: 2 ended"), status.out());
    assertEquals(ExitCode.CHECK_FAILED, merged.exitCode(), merged.err());
    assertTrue(merged.out().contains("\npassed 3, failed 5"), merged.out());
  }

  @Test
  void runWithAnElectionDiffersButFailsAgainUnderThePapersRules() throws IOException {
    var replayed = shell.type("replay", at("70f2199/failed"));
    Path lock = directory.resolve("70f2199/failed/run.lock.yaml");
    Files.writeString(lock, Files.readString(lock) + "settings: {election-rules: paper}\n");
    var ran = shell.type("run", lock.toString());

    assertEquals(ExitCode.REPLAY_DIFFERED, replayed.exitCode(), replayed.err());
    assertTrue(replayed.out().contains("first difference: event "), replayed.out());
    assertEquals(ExitCode.CHECK_FAILED, ran.exitCode(), ran.err());
    Golden.check("paper-rules-hash.txt", traceHash(ran.out()));
  }

  /** The recorded hash simulates a version that behaves differently. */
  @Test
  void runThatNowDiffersIsReportedAsDifferent() throws IOException {
    Path lock = directory.resolve("70f2199/run/run.lock.yaml");
    Files.writeString(
        lock, Files.readString(lock).replaceFirst("(# hash: +)[0-9a-f]+", "$10123456789abcdef"));

    var replayed = shell.type("replay", at("70f2199/run"));
    var report = shell.type("report", at("70f2199/run"), "-o", at("page.html"));

    assertEquals(ExitCode.REPLAY_DIFFERED, replayed.exitCode());
    assertTrue(replayed.out().startsWith("recorded by another version: "), replayed.out());
    assertEquals(ExitCode.SUCCESS, report.exitCode());
    assertTrue(report.err().contains("the new run differs from the recording"), report.err());
    assertTrue(
        Files.readString(Path.of(at("page.html")))
            .contains("The new run differs from the recording"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"70f2199", "6a13389"})
  void killedCampaignIsResumed(String commit) throws IOException {
    String killed = at(commit + "/killed");

    var result = shell.type("fuzz", at(commit + "/second.yaml"), "--out", killed, "--resume");
    var merged = shell.type("fuzz", "--merge", killed);

    assertEquals(ExitCode.CHECK_FAILED, result.exitCode(), result.err());
    assertEquals("", result.err());
    Matcher counts =
        Pattern.compile("including 3 earlier runs: (passed (\\d), failed (\\d))")
            .matcher(result.out());
    assertTrue(counts.find(), result.out());
    assertEquals(8, Integer.parseInt(counts.group(2)) + Integer.parseInt(counts.group(3)));
    assertTrue(result.out().contains("3 by swarmsim 0.1.0"), result.out());
    assertEquals(10, Files.readAllLines(Path.of(killed, "results.jsonl")).size());
    assertTrue(merged.out().contains("\n" + counts.group(1)), merged.out());
  }

  @Test
  void shardsOfACampaignAreMerged() {
    var result = shell.type("fuzz", "--merge", at("70f2199/shard0"), at("70f2199/shard1"));

    assertEquals(ExitCode.CHECK_FAILED, result.exitCode(), result.err());
    assertTrue(result.out().contains("\npassed 2, failed 6"), result.out());
    assertTrue(
        result.out().contains("\nruns by build: 8 by swarmsim 0.1.0-SNAPSHOT. "), result.out());
  }

  @Test
  void resultsWhoseScenarioCannotBeComparedCountOnlyOnDemand() throws IOException {
    Path scenario = directory.resolve("70f2199/second.yaml");
    Files.writeString(scenario, Files.readString(scenario).replace("After the", "When the"));
    String[] resume = {
      "fuzz", scenario.toString(), "--out", at("70f2199/killed"), "--resume", "--seeds", "0..2"
    };

    var rejected = shell.type(resume);
    var output =
        shell.type(
            Stream.concat(Stream.of(resume), Stream.of("--same-scenarios")).toArray(String[]::new));

    assertEquals(ExitCode.USAGE, rejected.exitCode());
    assertTrue(rejected.err().contains("if it was not changed, add --same-scenarios"));
    assertEquals(ExitCode.CHECK_FAILED, output.exitCode(), output.err());
    assertTrue(output.out().startsWith("0 runs in "), output.out());
  }

  private ClusterCapture cluster(String name) throws IOException {
    return ClusterFile.parse(Files.readString(directory.resolve(name))).capture();
  }

  @Test
  void partialClusterFileKnowsOnlyItsSavedNamespace() throws IOException {
    ClusterCapture cluster = cluster("7c0d0f5/partial.cluster");

    assertEquals(
        List.of("cp1", "w1", "w2"), cluster.all(ApiKind.NODE).stream().map(Tree::name).toList());
    assertEquals(3, cluster.all(ApiKind.POD).size());
    assertTrue(cluster.knows(ApiKind.POD, "default"));
    assertFalse(cluster.knows(ApiKind.POD, "kube-system"));
    assertFalse(cluster.knows(ApiKind.SERVICE, "default"));
  }

  @Test
  void repeatedPartsOfAClusterFileAreResolved() throws IOException {
    Tree expression =
        Tree.of(
            "key",
            "example.com/rack",
            "operator",
            "NotIn",
            "values",
            Collections.nCopies(50, "r".repeat(63)));
    Tree term = Tree.of("matchExpressions", Collections.nCopies(20, expression));

    List<Tree> volumes = cluster("7c0d0f5/parts.cluster").all(ApiKind.VOLUME);

    assertEquals(60, volumes.size());
    for (Tree volume : volumes) {
      assertEquals(
          Collections.nCopies(20, term),
          volume.trees("spec.nodeAffinity.required.nodeSelectorTerms"));
    }
  }

  @Test
  void everyAssumptionIsReadAndTheWaiverAcceptsItsHarm() {
    var result =
        shell.type(
            "safe",
            at("7c0d0f5/partial.cluster"),
            "w2",
            "--to=reboot",
            "--runs=1",
            "--format=json",
            "--assumptions=" + at("7c0d0f5/assumptions.txt"));

    assertEquals("", result.err());
    Tree report = (Tree) Tree.fromJson(Json.parse(result.out()));
    List<Tree> used = report.trees("usedAssumptions");
    assertEquals(12, used.size() + report.texts("unusedAssumptions").size(), result.out());
    assertEquals("assume operator StatefulSet replaces its pods", used.getFirst().text("line"));
    assertTrue(used.getLast().texts("accepts").toString().contains("default/db"), result.out());
  }

  @Test
  void savedRunKeepsItsAssumptions() throws Exception {
    String file = at("7c0d0f5/assumed.yaml");

    var scenario = ScenarioRunner.reader().read(file, Files.readString(Path.of(file)));
    var result = shell.type("run", file, "--failures", "off");

    var standIns = ClusterFile.of(scenario).orElseThrow().standIns();
    assertEquals(List.of("StatefulSet"), standIns.operators());
    assertEquals(Map.of("*", 4L), standIns.nodeGroups());
    assertEquals(ExitCode.SUCCESS, result.exitCode(), result.out() + result.err());
    assertTrue(result.out().contains("db-0 is not ready"), result.out());
  }

  @Test
  void shrunkScenarioPassesOnlyWithTheFailureInItsVerdict() throws IOException {
    Path file = directory.resolve("7c0d0f5/shrunk.yaml");

    var failing = shell.type("run", file.toString(), "--failures", "off");
    Files.writeString(file, Files.readString(file).replace("at: 5s, crash", "at: 30s, crash"));
    var fixed = shell.type("run", file.toString(), "--failures", "off");

    assertEquals(ExitCode.SUCCESS, failing.exitCode(), failing.out() + failing.err());
    assertTrue(failing.out().contains("as the scenario expects"), failing.out());
    assertEquals(ExitCode.CHECK_FAILED, fixed.exitCode(), fixed.out() + fixed.err());
  }

  @Test
  void memberOfEtcdThatWasRemovedByItsIdStaysRemoved() {
    var result = shell.type("inspect", at("38a71d5/member"), "--node", "cp1");

    assertEquals(ExitCode.SUCCESS, result.exitCode(), result.err());
    for (String part : List.of("voters: cp1 cp2\n", " 5 configmaps,", " 4 nodes,", " 2 Running")) {
      assertTrue(result.out().contains(part), part + " is missing in\n" + result.out());
    }
  }

  @Test
  void savedScenariosKeepTheirEffectsAndTheirDate() throws Exception {
    var outage = ScenarioRunner.reader().read(directory.resolve("38a71d5/seen.yaml"));
    var experiment = ScenarioRunner.reader().read(directory.resolve("38a71d5/served.yaml"));

    assertEquals(6, outage.seen().size());
    assertTrue(ScenarioWriter.write(experiment).contains("2027-01-02T02:49:59Z"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"38a71d5/seen.yaml", "38a71d5/served.yaml"})
  void savedScenarioPassesOnlyWithItsCrash(String name) throws IOException {
    Path file = directory.resolve(name);

    var whole = shell.type("run", at(name), "--failures", "off");
    Files.writeString(file, Files.readString(file).replaceAll(".*, (crash|restart): .*\n", ""));
    var calm = shell.type("run", at(name), "--failures", "off");

    assertEquals(ExitCode.SUCCESS, whole.exitCode(), whole.out() + whole.err());
    assertEquals(ExitCode.CHECK_FAILED, calm.exitCode(), calm.out() + calm.err());
  }

  @Test
  @Tag("slow")
  void clusterFileStillEqualsItsManifestsWithTheirPrivateValues() throws IOException {
    Path manifests = directory.resolve("393dc52/manifests.yaml");
    String[] plan = {"plan", "--on", at("393dc52/small.cluster"), "-f", manifests.toString()};

    var same = shell.type(plan);
    Files.writeString(manifests, Files.readString(manifests).replace("a private", "a new"));
    var changed = shell.type(plan);

    assertEquals(0, same.exitCode(), same.out() + same.err());
    assertEquals(7, changed.exitCode(), changed.out() + changed.err());
  }

  @ParameterizedTest
  @CsvSource({
    "password:, password:, 0, No changes",
    // The definition has this default.
    "password:, 'weight: 1, password:', 0, No changes",
    "a private, a new, 6, ~ password:",
    "[get], [list], 7, ~ role default/reader"
  })
  void clusterFileStillKnowsItsCustomResourcesAndRoles(
      String old, String changed, int exitCode, String text) throws IOException {
    Path manifests = directory.resolve("d5602ce/manifests.yaml");
    assertTrue(Files.readString(manifests).contains(old));
    Files.writeString(manifests, Files.readString(manifests).replace(old, changed));

    var result =
        shell.type(
            "plan", "--on", at("d5602ce/custom.cluster"), "--runs=1", "-f", manifests.toString());

    assertEquals(exitCode, result.exitCode(), result.out() + result.err());
    assertTrue(result.out().contains(text), result.out());
  }

  @Test
  void clusterFileStillKnowsTheServiceOfItsCustomResource() {
    String file = at("d5602ce/custom.cluster");

    var result = shell.type("plan", "--on", file, "--", "kubectl", "delete", "service", "web");

    assertTrue(result.out().contains("route default/shop may fail"), result.out() + result.err());
  }

  @ParameterizedTest
  @CsvSource({
    "safe FILE w2 --to drain, the budget default/db",
    "reboots FILE, the budget default/db",
    "survive FILE, losing w2 leaves default/db 0/1",
    "check FILE, volume-tied",
    "diff FILE FILE, No changes"
  })
  @Tag("slow")
  void clusterFileAnswersEachQuestion(String command, String answer) {
    var result =
        shell.type(
            Stream.of(command.split(" "))
                .map(word -> word.replace("FILE", at("393dc52/small.cluster")))
                .toArray(String[]::new));

    assertEquals("", result.err());
    assertTrue(result.out().contains(answer), result.out());
  }
}
