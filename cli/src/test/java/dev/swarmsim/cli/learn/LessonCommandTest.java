package dev.swarmsim.cli.learn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LessonCommandTest {
  private final TestTerminal shell = new TestTerminal(new WorldSimulator());
  @TempDir private Path directory;

  @Test
  void printedSourceBecomesAPage() throws IOException {
    Path page = directory.resolve("mine.html");

    TestTerminal.CommandResult result = shell.type("lesson", file(source()), "-o", page.toString());

    assertEquals(ExitCode.SUCCESS, result.exitCode(), result.err());
    assertTrue(Files.readString(page).contains("m1 COMMITS entry"));
  }

  @Test
  void contradictedLessonGetsNoPage() throws IOException {
    Path page = directory.resolve("mine.html");

    TestTerminal.CommandResult result =
        shell.type(
            "lesson", file(source().replace("delay: 5ms", "delay: 6ms")), "-o", page.toString());

    assertEquals(ExitCode.CHECK_FAILED, result.exitCode());
    assertTrue(result.err().contains("mine.yaml:13: no option came true"), result.err());
    assertFalse(Files.exists(page));
  }

  @Test
  void pageNeverReplacesItsSource() throws IOException {
    String file = file(source());

    assertEquals(ExitCode.USAGE, shell.type("lesson", file, "-o", file).exitCode());
    assertEquals(source(), Files.readString(Path.of(file)));
  }

  @Test
  void ambiguousNameGetsAWarning() throws IOException {
    String lesson =
        """
        lesson: 1
        name: two-webs
        title: Two webs
        cluster: {orchestrator: kubernetes, control-planes: 1, workers: 1}
        setup:
          - wait: 10s
          - kubectl: create deployment web --image nginx
          - kubectl: create deployment web -n kube-public --image nginx
          - until: running(web) == 2
        steps:
          - {title: Look, say: Both run.}
        remember: [Names can repeat.]
        """;

    TestTerminal.CommandResult result = shell.type("lesson", file(lesson));

    assertEquals(ExitCode.SUCCESS, result.exitCode(), result.err());
    assertTrue(result.err().contains("matches default/web, kube-public/web"), result.err());
  }

  @Test
  void exampleInTheManualIsConfirmed() throws IOException {
    String example =
        Files.readString(Path.of("../docs/guides/writing-lessons.md")).split("```(yaml)?\n", -1)[1];

    TestTerminal.CommandResult result = shell.type("lesson", file(example));

    assertEquals(ExitCode.SUCCESS, result.exitCode(), result.err());
  }

  @Test
  void lessonGivenAsAScenarioNamesTheRightCommands() throws IOException {
    assertTrue(shell.type("validate", file(source())).err().contains("serve --lesson"));
  }

  private String source() {
    return shell.type("lesson", "one-commit", "--source").out();
  }

  private String file(String text) throws IOException {
    return Files.writeString(directory.resolve("mine.yaml"), text).toString();
  }

  @Test
  void lessonsAreListedAndFoundByTheirNumbers() {
    var terminal = new TestTerminal(new WorldSimulator());

    assertTrue(
        terminal.type("list", "lessons").unpadded().contains("\nquorum-loss 3 Three managers"));
    assertEquals(
        terminal.type("lesson", "quorum-loss", "--source"),
        terminal.type("lesson", "3", "--source"));
  }
}
