package dev.swarmsim.cli.operate;

import static dev.swarmsim.cli.operate.ImportFixtures.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.text.json.Json;
import java.nio.file.Path;
import java.util.stream.Stream;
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
            .typing(manifests)
            .type(
                Stream.concat(Stream.of("check", "-f", "-"), Stream.of(options))
                    .toArray(String[]::new));
    assertEquals(exitCode, result.exitCode(), result.out() + result.err());
    assertFalse((result.out() + result.err()).contains("PLANTED"));
    return result;
  }

  @Test
  void findingNamesItsTemplateAndShowsADiff() {
    String report = check(9, CHART).out();

    assertContains("single-replica:default/web (medium) in shop/templates/web.yaml", report);
    assertContains("   spec:\n  -  replicas: 1\n  +  replicas: 2\n", report);
    assertContains("- name: web\n  +        readinessProbe:", report);
    assertContains("ask for: pool=gpu, 32 cpu, 2 example.org/gpu.", report);
    assertContains(
        "\n::error file=shop/templates/web.yaml,line=1,title=single-replica%3Adefault/web::",
        report);
  }

  @Test
  void sarifHasTheLineOfTheObject() {
    var log =
        (Tree)
            Tree.fromJson(
                Json.parseWhole(
                    check(
                            0,
                            CHART.replace("Source", ""),
                            "--format",
                            "sarif",
                            "--only",
                            "no-health-check",
                            "--fail-on",
                            "high")
                        .out()));

    Tree result = log.trees("runs").getFirst().trees("results").getFirst();

    assertEquals("no-health-check warning", result.text("ruleId") + " " + result.text("level"));
    assertEquals(
        7, result.trees("locations").getFirst().number("physicalLocation.region.startLine"));
  }

  @Test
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
  void undecidedCustomResourceCanBeWaived() {
    String custom = "{apiVersion: example.org/v1, kind: Database, metadata: {name: db}}";

    assertContains("unexamined:Database", check(6, custom).out());
    check(0, custom, "--waive", "unexamined:Database its operator has tests");
    check(0, custom, "--assume", "no harm from the controller of Database");
  }
}
