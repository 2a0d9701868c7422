package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.cli.text.InertText;
import dev.swarmsim.cli.text.LineFeedWriter;
import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Oversized input gets a sentence, and users' text is displayed, not executed. */
class UserInputTest {
  private static final String HEAD = "scenario: 1\nname: input\ncluster: {managers: 1}\n";

  @TempDir private Path directory;

  @Test
  void labelsDoNotReachTheLogAsCommands() throws IOException {
    String steps =
        """
        steps:
          - {at: 5s, on: m1, docker: "volume create --label a=::group::x --label b=\\e[2J\\e[32m! vol"}
          - {at: 6s, on: m1, docker: 'volume inspect -f {{.Labels.a}}{{.Labels.b}} vol'}
        """;
    String printed = run(ExitCode.SUCCESS, HEAD + steps, "--color=never");
    assertTrue(printed.contains(" \\u003a:group::x\\u001b[2J\\u001b[32m!"), printed);
    assertFalse(printed.contains("\033"), printed);

    String coloured = run(ExitCode.SUCCESS, HEAD + steps, "--color=always");
    assertTrue(coloured.contains("\033[32mpassed"), coloured);
    assertFalse(coloured.contains("\033[2J"), coloured);
  }

  @Test
  void errorsEscapeWhatTheyQuote() throws IOException {
    String printed = run(ExitCode.INVALID_SCENARIO, HEAD + "\"a\\n::group::\\a\": 1\n");
    assertTrue(printed.contains("\n\\u003a:group::\\u0007"), printed);
  }

  @Test
  void escapedJsonKeepsItsMeaning() {
    String json = "[\"##[group] ###vso[x] ##teamcity[y] \233\"]";
    assertEquals(
        "[\"\\u0023#[group] #\\u0023#vso[x] \\u0023#teamcity[y] \\u009b\"]", InertText.of(json));
    assertEquals(Json.parse(json), Json.parse(InertText.of(json)));
  }

  @Test
  void ordinaryTextIsNotEscaped() {
    String text = "::1\tlocalhost\r\n:::80->80/tcp, :::81\n## Größe std::map::at\n";
    assertEquals(text, InertText.of(text));
  }

  @Test
  void oversizedScenarioIsRejected() throws IOException {
    String printed = run(ExitCode.INVALID_SCENARIO, HEAD + "#".repeat(16 << 20));
    assertTrue(printed.contains("larger than 16 MiB"), printed);
  }

  @Test
  void hugeValueBelowTheLimitGetsAShortError() throws IOException {
    String printed =
        run(ExitCode.INVALID_SCENARIO, HEAD + "seed: " + "x".repeat(4 << 20) + "\nabout: a\n");
    assertTrue(printed.length() < 1000);
    assertTrue(printed.contains("seed must be"), printed);
  }

  @Test
  void oversizedStackFileIsNotReportedAsMissing() throws IOException {
    Files.writeString(directory.resolve("big.yml"), "#".repeat(5 << 20));
    String printed =
        run(
            ExitCode.CHECK_FAILED,
            HEAD + "steps: [{at: 5s, on: m1, docker: stack deploy -c big.yml s}]");
    assertTrue(printed.contains("read big.yml: it is larger than 4 MiB"), printed);
  }

  private String run(int exitCode, String scenario) throws IOException {
    return run(exitCode, scenario, "--color=auto");
  }

  private String run(int exitCode, String scenario, String colour) throws IOException {
    Path file = Files.writeString(directory.resolve("input.yaml"), scenario);
    var text = new StringWriter();
    var out = new LineFeedWriter(text);
    int actual =
        new Swarmsim(new WorldSimulator(), CliContext.none())
            .execute(out, out, colour, "run", file.toString());
    assertEquals(exitCode, actual, text::toString);
    return text.toString();
  }
}
