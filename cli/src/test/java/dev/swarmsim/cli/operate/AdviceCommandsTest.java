package dev.swarmsim.cli.operate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.browser.Browser;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AdviceCommandsTest {
  private static final String STACK =
      """
      services:
        web: {image: nginx, environment: {TOKEN: "${TOKEN:-old}"}, deploy: {replicas: 4}}
        db: {image: postgres, deploy: {placement: {constraints: [node.hostname==w1]}}}
      """;

  private final TestTerminal shell = new TestTerminal(new WorldSimulator());
  @TempDir private Path directory;

  @BeforeEach
  void writeFiles() throws IOException {
    Files.writeString(directory.resolve("stack.yml"), STACK);
    Files.writeString(directory.resolve("bad.yml"), "services: {web: {imgae: nginx}}");
    String swarm =
        """
        scenario: 1
        name: shop
        cluster: {managers: 3, workers: {count: 2, zones: [a, b]}}
        steps:
          - {at: 5s, on: m1, docker: stack deploy -c stack.yml shop}
        """;
    Files.writeString(directory.resolve("s.yaml"), swarm);
    Files.writeString(
        directory.resolve("kube.yaml"),
        "{scenario: 1, name: k, cluster: {orchestrator: kubernetes, managers: 1}}");
    Files.writeString(directory.resolve("broken.yaml"), swarm + "  - {at: 20s, crash: [m2, m3]}\n");
  }

  /** Runs a command line in which ~ is the test's directory. */
  private TestTerminal.CommandResult type(String line) {
    return shell.type(
        DockerCommandLine.parse(line).stream()
            .map(word -> word.replace("~/", directory + "/"))
            .toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 | plan -c ~/stack.yml shop --on ~/s.yaml | No changes.
          0 | plan -c ~/stack.yml --with-registry-auth shop --on ~/s.yaml | No changes.
          7 | plan --on ~/s.yaml -- docker service scale -d shop_web=5 | replicas: 4 -> 5
          8 | plan --on ~/s.yaml -- service update --detach=false --reserve-memory 9g shop_db | needs 9 GiB
          8 | plan -c ~/bad.yml shop --on ~/s.yaml | imgae
          8 | plan -c ~/ shop --on ~/s.yaml | directory
          8 | plan -c ~/stack.yml shop --on ~/broken.yaml | does not have a leader
          3 | plan -c ~/stak.yml shop --on ~/s.yaml | did you mean
          3 | plan -c ~/stack.yml shop --on ~/stack.yml | error
          2 | plan -c ~/stack.yml --on ~/s.yaml | one stack name
          2 | plan -c ~/stack.yml shop --on ~/s.yaml -o ~/stack.yml | is an input
          2 | plan -c ~/stack.yml shop --on ~/s.yaml --failing 30 | from 0 to 1
          2 | plan --on ~/s.yaml -- service update --imge x shop_web | did you mean
          2 | plan --on ~/s.yaml -- run nginx | changes the swarm
          2 | plan --on ~/s.yaml -- service logs -f shop_web | use one that exits
          9 | check ~/s.yaml --only single-place | shop_db can run on w1 alone
          0 | check ~/s.yaml --only single-place --fail-on critical | 1 high
          0 | check ~/s.yaml --waive '* a test swarm' | No findings. Waived: 4.
          0 | check ~/s.yaml -c ~/stack.yml shop | No new findings. As before: 4.
          9 | check ~/s.yaml -c ~/stack.yml two --only single-* | Worst: single-place:two_db
          8 | check ~/s.yaml -c ~/bad.yml shop | imgae
          9 | check ~/broken.yaml | there is no leader
          2 | check ~/s.yaml -c ~/stack.yml | go together
          2 | check ~/s.yaml --waive quorum | needs a reason
          2 | check ~/s.yaml --only qourum | did you mean quorum?
          2 | check ~/s.yaml --waivers ~/stack.yml | stack.yml:1: there is no rule
          2 | check ~/s.yaml --by rack | the labels are zone
          9 | check ~/kube.yaml --only quorum | The cluster has 1 control plane
          9 | check -f ../docs/examples/shop-manifests.yaml --only drain-blocked | +  replicas: 2
          0 | check -f ../docs/examples/shop-manifests.yaml --waive '* a test' | Waived: 2.
          8 | check -f ~/stack.yml | apiVersion or kind is not set
          2 | check ~/s.yaml -f ~/stack.yml | check -f needs the Kubernetes API
          2 | check --all | or manifests with -f
          2 | rebalance ~/kube.yaml | which the simulated Kubernetes does not have
          0 | diff ../docs/examples/shop.swarm ../docs/examples/shop.swarm | No changes.
          3 | diff ../docs/examples/shop.swarm ~/s.yaml | s.yaml
          9 | survive ~/s.yaml | shop_db can run on w1 alone: node.hostname==w1
          0 | survive ~/s.yaml --only zone=b | The quorum holds
          9 | survive ~/broken.yaml | no quorum even now
          2 | survive ~/s.yaml --by rack | the labels are zone
          2 | survive ~/s.yaml --lose 6 | only 5 live nodes
          2 | survive ~/s.yaml --save-run ~/s.yaml | is an input
          9 | safe ~/s.yaml w1 --to drain | shop_db stays at 0/1
          0 | safe ~/s.yaml w2 | remove: safe
          2 | safe ~/s.yaml w22 | its nodes are m1,
          9 | safe ~/broken.yaml m1 | no quorum
          9 | reboots ~/s.yaml | maintenance window for w1.
          9 | reboots ~/broken.yaml | Without a quorum
          8 | rebalance ~/broken.yaml | Without a quorum
          """)
  void exitCodeAndMessageNameTheOutcome(int exitCode, String line, String message) {
    TestTerminal.CommandResult result = type(line);

    assertEquals(exitCode, result.exitCode(), result.toString());
    assertTrue((result.out() + result.err()).contains(message), result.toString());
  }

  @Test
  void checkReportsTheDataThatADeploymentLoses() throws IOException {
    String mounted =
        STACK.replace("image: postgres,", "image: postgres, volumes: ['old:/var/lib/postgresql'],")
            + "volumes: {old: {}, new: {}}\n";
    Files.writeString(directory.resolve("stack.yml"), mounted);
    Files.writeString(directory.resolve("next.yml"), mounted.replace("'old:", "'new:"));

    TestTerminal.CommandResult result = type("check ~/s.yaml -c ~/next.yml shop --only data-lost");

    assertEquals(9, result.exitCode(), result.toString());
    assertTrue(
        result.out().contains("With this deployment, shop_db starts without its data"),
        result.out());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "plan -c ~/stack.yml --prune other --on ~/s.yaml",
        "plan --on ~/s.yaml --failing 0.5 --runs 2 -- service update --force shop_web",
        "check ~/s.yaml -c ~/stack.yml two --only single-place",
        "survive ~/s.yaml --lose 1,2 --verify 1 --seed 7",
        "safe ~/s.yaml m1 --to drain --to reboot",
        "reboots ~/s.yaml --down 10s",
        "rebalance ~/s.yaml"
      })
  @Tag("slow")
  void printedCommandsShowTheSameRun(String line) {
    TestTerminal.CommandResult shown = follow(line.replaceFirst(" ", " --format json "));
    TestTerminal.CommandResult saved =
        follow(line.replaceFirst(" ", " --format json --save-run '~/a run.yaml' "));

    assertEquals(0, saved.exitCode(), saved.toString());
    assertTrue(
        shown.lastLine().contains("trace ") && saved.out().contains(shown.lastLine()),
        shown + "\n" + saved);
  }

  private TestTerminal.CommandResult follow(String line) {
    return type(
        ((Map<?, ?>) Json.parseWhole(type(line).out()))
            .get("showRun")
            .toString()
            .replaceFirst("^swarmsim ", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"text", "json", "markdown", "html"})
  @Tag("slow")
  void privateValuesAppearOnlyOnRequest(String format) {
    shell.with("TOKEN", "hunter2");
    for (String what :
        List.of(
            "-c ~/stack.yml shop",
            "-- service update --env-add=TOKEN=hunter2 --args hunter2 shop_web")) {
      String hidden = type("plan --on ~/s.yaml --format " + format + " " + what).out();

      assertTrue(hidden.contains("env.TOKEN"), hidden);
      assertFalse(hidden.contains("hunter2"));
      assertTrue(
          type("plan --on ~/s.yaml --with-values --format " + format + " " + what)
              .out()
              .contains("hunter2"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE"})
  void windowsFileIsNoChange(Charset charset) throws IOException {
    Files.write(
        directory.resolve("windows.yml"),
        ("\ufeff" + STACK.replace("\n", "\r\n")).getBytes(charset));

    assertEquals("No changes.", type("plan -c ~/windows.yml shop --on ~/s.yaml").lastLine());
  }

  @Test
  void stackMayComeFromStandardInput() {
    shell.typing(STACK.replaceFirst("  db:.*", ""));

    assertTrue(
        type("plan -c - shop --on ~/s.yaml").out().contains("kept without --prune: shop_db"));
    assertTrue(type("plan -c - shop --prune --on ~/s.yaml").out().contains("- service shop_db"));
  }

  @Test
  void interruptEndsTheSearch() {
    shell.interruptedWhen(() -> true);

    assertEquals(ExitCode.INTERRUPTED, type("reboots ~/s.yaml").exitCode());
  }

  @Test
  void markdownKeepsLabelsAsText() {
    String markdown =
        type("plan --on ~/s.yaml --format markdown -- node update --label-add 'a=x @all <b> \n"
                + "```' w1")
            .out();

    assertTrue(markdown.lines().findFirst().orElseThrow().contains("`@all` `<b>`"), markdown);
    assertTrue(markdown.contains("\n``````diff\n"), markdown);
  }

  @Test
  @Tag("slow")
  void pageDrawsTheRunAndKeepsLabelsAsText() {
    type(
        "plan --on ~/s.yaml -o ~/plan.html -- node update --availability drain --label-add"
            + " 'a=</script><marquee>' w1");

    try (Browser browser =
        Browser.open(directory.resolve("plan.html").toUri().toString(), Browser.PHONE)) {
      browser.await("!!document.querySelector('#run [data-node=m1]')");

      assertTrue(browser.text(".levels").contains("1 → 0"));
      assertEquals(
          true,
          browser.eval(
              "!document.querySelector('marquee') && document.documentElement.scrollWidth <= 390"));
      assertEquals(List.of(), browser.problems());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"environment: {A: hunter2$!}", "env_file: a.env", "env_file: b.env"})
  @Tag("slow")
  void dockerErrorsQuoteValuesOnlyOnRequest(String setting) throws IOException {
    Files.writeString(directory.resolve("a.env"), "PASS: hunter2\n");
    Files.writeString(directory.resolve("b.env"), "=hunter2\n");
    Files.writeString(
        directory.resolve("bad.yml"), "services: {web: {image: nginx, " + setting + "}}");
    String plan = "plan -c ~/bad.yml shop --on ~/s.yaml";

    assertTrue(type(plan + " --with-values").out().contains("hunter2"));
    for (String format : List.of("markdown", "json", "html")) {
      assertFalse(type(plan + " --format " + format).out().contains("hunter2"), format);
    }
  }
}
