package dev.swarmsim.cli.operate;

import static dev.swarmsim.cli.operate.ImportFixtures.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The review of manifests without a cluster. */
class ChartReviewTest {
  private static final String CHART =
      """
      apiVersion: v1
      kind: Service
      metadata: {name: web}
      spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}
      ---
      # Source: shop/templates/web.yaml
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web}
      spec:
        replicas: 1
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            nodeSelector: {pool: gpu}
            containers: [{name: web, image: app, args: [PLANTED], resources: {limits: {example.org/gpu: 2, cpu: 32}}}]
      """;

  @TempDir private Path home;

  private TestTerminal.CommandResult check(int exitCode, String manifests, String... options) {
    var result =
        ImportFixtures.shell(home)
            .with("GITHUB_ACTIONS", "true")
            .with("GITHUB_WORKSPACE", home.toString())
            .typing(manifests)
            .type(
                Stream.concat(Stream.of("check", "-f", "-"), Stream.of(options))
                    .toArray(String[]::new));
    assertEquals(exitCode, result.exitCode(), result.out() + result.err());
    assertFalse((result.out() + result.err()).contains("PLANTED"));
    return result;
  }

  @Test
  @Tag("slow")
  void findingNamesItsTemplateAndShowsADiff() {
    String report = check(9, CHART).out();

    assertContains("single-replica:default/web (medium) in shop/templates/web.yaml", report);
    assertContains("   spec:\n  -  replicas: 1\n  +  replicas: 2\n", report);
    assertContains("-f -  # pipe the manifests in again\n", report);
    assertContains("- name: web\n  +        readinessProbe:", report);
    assertContains("ask for: pool=gpu, 32 cpu, 2 example.org/gpu.", report);
    assertContains("\n::warning title=single-replica%3Adefault/web (medium)::", report);
  }

  private Tree sarif(int exitCode, String manifests) throws IOException {
    Path file = Files.writeString(home.resolve("all of it.yaml"), manifests);
    var result =
        ImportFixtures.shell(home)
            .with("GITHUB_WORKSPACE", home.toString())
            .type("check", "-f", file.toString(), "--format", "sarif");
    assertEquals(exitCode, result.exitCode(), result.err());
    assertContains("run check in the chart's repository", result.err());
    assertFalse(result.err().contains("no file is known"), result.err());
    return ((Tree) Tree.fromJson(Json.parseWhole(result.out()))).trees("runs").getFirst();
  }

  private static String summary(Tree result) {
    Tree at = result.trees("locations").getFirst().tree("physicalLocation");
    return String.join(
        " ",
        result.text("ruleId"),
        result.text("level"),
        result.text("properties.severity"),
        at.text("artifactLocation.uri") + ":" + at.number("region.startLine"));
  }

  @Test
  @Tag("slow")
  void sarifGivesEachFindingItsPlaceSeverityAndIdentity() throws IOException {
    Tree run = sarif(9, CHART);

    List<Tree> results = run.trees("results");
    assertEquals(
        List.of(
            "single-replica warning medium all%20of%20it.yaml:7",
            "no-health-check note low all%20of%20it.yaml:7"),
        results.stream().map(ChartReviewTest::summary).toList());
    String identity = "partialFingerprints.primaryLocationLineHash";
    assertNotEquals(results.get(0).text(identity), results.get(1).text(identity));
    assertEquals(
        results.get(0).text(identity),
        sarif(9, "\n\n" + CHART).trees("results").getFirst().text(identity));
    Tree rule = run.trees("tool.driver.rules").getLast();
    assertEquals("A workload behind a service has no probe.", rule.text("shortDescription.text"));
    assertContains("do not count", rule.text("fullDescription.text"));
    assertContains("--waive", rule.text("help.text"));
  }

  @Test
  void sarifPointsToARejectedObjectAndDoublesItsBraces() throws IOException {
    Tree result = sarif(8, CHART.replace("replicas:", "'{x}':")).trees("results").getFirst();

    assertEquals("rejected error critical all%20of%20it.yaml:7", summary(result));
    assertContains("spec.{{x}}", result.text("message.text"));
  }

  @Test
  @Tag("slow")
  void sarifWithoutAFileComesWithAWarning() {
    var result = check(9, CHART, "--format", "sarif");

    assertFalse(result.out().contains("locations"));
    assertContains("no file is known for 2 findings", result.err());
  }

  @Test
  @Tag("slow")
  void junitFailsOnlyForWhatFailsTheCheck() {
    assertContains(
        "tests=\"3\" failures=\"1\" errors=\"0\" skipped=\"1\"",
        check(9, CHART, "--format", "junit", "--waive", "single-replica it is a demo").out());
  }

  @Test
  void unreadableYamlIsRejectedWithItsLine() {
    assertContains(
        "standard input:11: ", check(8, CHART.replace("  replicas", "\treplicas")).out());
  }

  @Test
  @Tag("slow")
  void imageVolumeIsAcceptedWithANote() {
    String manifests = CHART + "      volumes: [{name: weights, image: {reference: weights}}]\n";

    assertContains(
        "In shop/templates/web.yaml, swarmsim drops each volume of the type image",
        check(9, manifests).out());
  }

  @Test
  @Tag("slow")
  void undecidedCustomResourceCanBeWaived() {
    String custom = "{apiVersion: example.org/v1, kind: Database, metadata: {name: db}}";

    assertContains("unexamined:Database", check(6, custom).out());
    check(0, custom, "--waive", "unexamined:Database its operator has tests");
    check(0, custom, "--assume", "no harm from the controller of Database");
  }
}
