package dev.swarmsim.browser.batch;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.campaign.DefaultCampaign;
import dev.swarmsim.simulator.lessons.Course;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.runner.generate.ScenarioGenerator;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the hashes and the output of the compiled simulator with the JVM's. It runs a selection,
 * or everything with {@code -Dbrowser.compare=all}. To find the first event that differs, replace
 * the request "run" by "trace".
 */
@Tag("slow")
class SameAsJvmTest {
  static final boolean ALL = "all".equals(System.getProperty("browser.compare"));
  private static final Path SCENARIOS = Path.of("../scenarios");
  private static final String SWARM =
      "{scenario: 1, name: small, cluster: {managers: 1, workers: 1}}";
  private static final String KUBERNETES =
      "{scenario: 1, name: small, cluster: {orchestrator: kubernetes, control-planes: 1, workers:"
          + " 1}}";

  private static BothPlatforms both;

  @BeforeAll
  static void start() throws IOException {
    both = new BothPlatforms();
  }

  @AfterEach
  void compare() {
    both.assertNoDifference();
  }

  @AfterAll
  static void stop() {
    both.close();
  }

  static List<String> scenarios() throws IOException {
    return ALL ? names(SCENARIOS, ".yaml") : List.of("quorum-loss", "raft-over-datagrams");
  }

  static List<String> lessons() {
    return ALL ? Course.names() : List.of("first-minute", "one-commit");
  }

  static List<String> dockerCases() throws IOException {
    return ALL ? names(DockerCase.CASES, ".jsonl") : List.of("10-service-create", "21-stack");
  }

  static List<String> kubectlCases() throws IOException {
    return ALL ? names(KubectlCase.CASES, ".sh") : List.of("06-apply-patch", "14-quorum-loss");
  }

  static IntStream swarmSeeds() {
    return IntStream.rangeClosed(1, ALL ? 200 : 2);
  }

  static IntStream kubernetesSeeds() {
    return IntStream.rangeClosed(1, ALL ? 100 : 1);
  }

  static IntStream campaignSeeds() {
    return IntStream.rangeClosed(1, ALL ? 3 : 0);
  }

  private static List<String> names(Path directory, String extension) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(extension))
          .map(name -> name.replace(extension, ""))
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("scenarios")
  @Tag("every-sample")
  void shippedScenarioRunsAlike(String name) throws IOException {
    assertContains(
        "trace=", both.execute("run", Files.readString(SCENARIOS.resolve(name + ".yaml"))));
  }

  @ParameterizedTest
  @MethodSource("lessons")
  void lessonPlaysAlike(String name) {
    assertContains("trace=", both.execute("lesson", name));
  }

  @ParameterizedTest
  @MethodSource("swarmSeeds")
  void randomSwarmRunsAlike(int seed) throws ScenarioException {
    assertContains("trace=", both.execute("run", shortRun(DefaultCampaign.text(), seed)));
  }

  @ParameterizedTest
  @MethodSource("kubernetesSeeds")
  @Tag("every-sample")
  void randomKubernetesRunsAlike(int seed) throws ScenarioException {
    assertContains("trace=", both.execute("run", shortRun(DefaultCampaign.kubernetesText(), seed)));
  }

  /**
   * Draws a campaign's faults and commands for 35 seconds, since its whole runs would take an hour.
   */
  private static String shortRun(String campaign, int seed) throws ScenarioException {
    String text =
        campaign
            .replaceFirst("during: .*", "during: 8s..22s")
            .replaceFirst("operations: .*", "operations: 2..8")
            .replaceAll("for: (log:)?\\w+\\.\\.\\w+", "for: 1s..12s")
            .replaceFirst("(?s)liveness: .*", "ends: 35s");
    return ScenarioWriter.write(
        ScenarioGenerator.concrete(ScenarioRunner.reader().read("short", text), seed));
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("campaignSeeds")
  void wholeCampaignsDrawAndRunAlike(int seed) {
    for (String campaign : List.of(DefaultCampaign.text(), DefaultCampaign.kubernetesText())) {
      assertContains("trace=", both.execute("run", campaign, Integer.toString(seed)));
    }
  }

  @ParameterizedTest
  @MethodSource("dockerCases")
  void recordedDockerCommandsPrintAlike(String name) throws IOException {
    double share = new DockerCase(both).play(name);

    assertTrue(share > 0.8, "the share of recorded exit codes is only " + share);
  }

  @ParameterizedTest
  @MethodSource("kubectlCases")
  void recordedKubectlCommandsPrintAlike(String name, @TempDir Path directory) throws IOException {
    assertTrue(new KubectlCase(both, directory).play(name) >= 5, "the script ended early");
  }

  @Test
  void helpOfEveryDockerCommandPrintsAlike() {
    both.open(SWARM);
    List<String> commands =
        Pattern.compile("(?m)^  (\\S.*?)  ")
            .matcher(docker("help"))
            .results()
            .map(found -> found.group(1))
            .toList();

    assertTrue(commands.size() > 80, commands.toString());
    commands.forEach(command -> assertContains("Usage:", docker("help " + command)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"gzip", "bzip2"})
  void archivesKeepLongNamesAndLinks(String compression) throws IOException {
    String name = "größe".repeat(30);
    var bytes = new ByteArrayOutputStream();
    try (OutputStream out =
        compression.equals("gzip")
            ? new GZIPOutputStream(bytes)
            : new BZip2CompressorOutputStream(bytes)) {
      writeFileAndLink(name, out);
    }
    String archive =
        FileContent.read(new ByteArrayInputStream(bytes.toByteArray()), Integer.MAX_VALUE);
    String files =
        Json.compact(
            Map.of("data.tar", archive, "Dockerfile", "FROM alpine\nADD data.tar /data/\n"));
    both.open("{scenario: 1, name: tar, cluster: {managers: 1}, files: " + files + "}");

    docker("build -t app .");
    docker("save -o image.tar app");
    docker("rmi app");
    docker("load -i image.tar");
    docker("image inspect app");

    assertContains(name, docker("run app ls /data"));
    assertContains("hello", docker("run app head -n 1 /data/" + name));
    assertContains("link", docker("run app ls /data"));
  }

  private static void writeFileAndLink(String name, OutputStream out) throws IOException {
    byte[] content = "hello\n".repeat(20_000).getBytes(StandardCharsets.UTF_8);
    var file = new TarArchiveEntry(name);
    file.setSize(content.length);
    var link = new TarArchiveEntry("link", TarConstants.LF_SYMLINK);
    link.setLinkName(name);
    try (var tar = new TarArchiveOutputStream(out, "UTF-8")) {
      tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
      for (TarArchiveEntry entry : List.of(file, link)) {
        entry.setModTime(1_500);
        tar.putArchiveEntry(entry);
        tar.write(content, 0, (int) entry.getSize());
        tar.closeArchiveEntry();
      }
    }
  }

  @Test
  void cronJobsKnowTheSameTimeZones() {
    both.open(KUBERNETES);
    type("kubectl", "create cronjob report --image busybox --schedule '1 1 * * *' -- true");
    for (String zone :
        List.of("Mars/Olympus", "Etc/UTC", "Asia/Kolkata", "America/New_York", "Europe/Berlin")) {
      type("kubectl", "patch cronjob report -p '{\"spec\":{\"timeZone\":\"" + zone + "\"}}'");
    }
    both.pass(70);

    assertContains("report-", type("kubectl", "get jobs"));
  }

  @Test
  void composePrintsAlike() throws IOException {
    Path shop = Path.of("../simulator/swarm/src/test/resources/compose-projects/shop");
    String files = Json.compact(BothPlatforms.files(shop));
    both.open("{scenario: 1, name: shop, cluster: {managers: 1}, files: " + files + "}");

    assertContains("storefront Started", docker("compose up -d"));
    docker("inspect root-db-1 root-api-1 storefront");
    assertContains("Recreated", docker("compose -f compose.yaml -f changed.yaml up -d"));
    docker("compose ps");
    docker("compose logs --tail 2");
    assertContains("root_data Removed", docker("compose down -v"));
  }

  @Test
  void passwordHashesAreEqual() {
    both.open(SWARM);
    assertContains("me:$2y$", docker("run httpd htpasswd -Bbn me secret"));
  }

  /** {@code GeneratedLinesTest} compares these lines with the real shells. */
  @Test
  void generatedLinesPrintAlike() throws IOException {
    Path sample =
        Path.of(
            "../simulator/container/src/test/resources/dev/swarmsim/simulator/container/utility/lines-bash.jsonl");
    String furnish =
        "mkdir -p /tmp/l/dir/sub /tmp/l/void; cd /tmp/l; printf 'pear\\napple 3\\n' | tee words"
            + " table users.csv dir/a.conf > open";
    both.open("{scenario: 1, name: lines, cluster: {managers: 1}}");
    both.execute(
        "type",
        "shell",
        "m1",
        furnish + "; ls -lt; tar -cf - dir | tar -tvf -; ss -tulpn; ip addr");

    for (String place : List.of("true", "docker run -it alpine")) {
      both.execute("type", "shell", "m1", place);
      for (String row : Files.readAllLines(sample).subList(0, 150)) {
        both.execute(
            "type", "shell", "m1", furnish + "\n" + ((List<?>) Json.parse(row)).getFirst());
      }
    }
  }

  /** {@code CourseNotesTest} explains these files, and checks what their lines show. */
  @ParameterizedTest
  @ValueSource(strings = {"docker.txt", "kubernetes.txt", "compose.txt"})
  void courseNotesPrintAlike(String file) throws IOException {
    String session =
        Files.readString(Path.of("../simulator/runner/src/test/resources/course-notes", file));
    both.open(
        "{scenario: 1, name: notes, cluster: " + session.lines().findFirst().orElseThrow() + "}");

    Matcher typed = Pattern.compile("(?m)^(\\w+)\\$ (.*(?:\n> .*)*)").matcher(session);
    while (typed.find()) {
      both.execute("type", "shell", typed.group(1), typed.group(2).replace("\n> ", "\n"));
      // A line is interrupted after 30 s, so this lets the cluster settle for the next one.
      both.pass(15);
    }
  }

  @Test
  void fileOnDiskIsReportedAsUnavailable() {
    assertContains(
        "only a scenario that is read from a file can name other files",
        both.execute("run", "{scenario: 1, name: copy, cluster: {from: swarm.json}}"));
    both.open(SWARM);
    assertContains(
        "open stack.yml: no such file or directory", docker("stack deploy -c stack.yml shop"));
    both.open(KUBERNETES);
    assertContains("does not exist", type("kubectl", "apply -f web.yaml"));
  }

  @Test
  void invalidScenariosHaveTheSameErrors() throws IOException {
    Path errors =
        Path.of("../simulator/scenario/src/test/resources/dev/swarmsim/simulator/scenario/errors");
    List<String> names = names(errors, ".yml");

    assertTrue(names.size() > 40, names.toString());
    for (String name : names) {
      assertContains(
          "invalid", both.execute("open", Files.readString(errors.resolve(name + ".yml"))));
    }
  }

  /** A browser has a smaller stack, and no StackOverflowError. */
  @ParameterizedTest
  @ValueSource(ints = {95, 5_000})
  void deepAndLongInputIsTreatedAlike(int depth) {
    String nested = "[".repeat(depth) + "]".repeat(depth);
    String word = "a".repeat(depth);
    assertContains("invalid", both.execute("run", "steps: " + nested));
    both.open(SWARM);
    docker("stack deploy -c - shop <<< 'services: " + nested + "'");
    docker("info -f '{{" + "(".repeat(depth) + ".ID" + ")".repeat(depth) + "}}'");
    docker("run alpine sh -c '" + "echo $(".repeat(depth) + ")".repeat(depth) + "'");
    docker("service create -d -e A=" + word + " --constraint node.labels.a==" + word + " nginx");
    docker("pull " + word);
    both.open(KUBERNETES);
    type("kubectl", "apply -f - <<< 'spec: " + nested + "'");
    type("kubectl", "patch node w1 -p '{\"spec\":" + nested + "}'");
    type("kubectl", "create configmap long -o yaml --from-literal a=" + word);
    type("kubectl", "label node w1 a=" + word);
  }

  private static String docker(String line) {
    return type("docker", line);
  }

  private static String type(String program, String line) {
    return both.type(program, "m1", DockerCommandLine.parse(line), Map.of()).output();
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }
}
