package dev.swarmsim.cli.testing.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.cli.input.BuiltInScenarios;
import dev.swarmsim.cli.input.ScenarioLink;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.base.text.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Exercises and answers that the websites of d5602ce and 9950b02 wrote keep their marks. */
class ReleasedAnswersTest {
  private static final Path STORED = Path.of("src/test/resources/stored/d5602ce");
  private static final String HOMEWORK = STORED.resolve("homework.yaml").toString();

  private final TestTerminal shell = new TestTerminal(new WorldSimulator());

  /** Returns the result, the number of lines and the number of hints of each answer. */
  private List<String> marks(String exercise, String answers) {
    var result =
        shell.type(
            "run", exercise, "--answers", STORED.resolve(answers).toString(), "--format", "json");
    assertEquals("", result.err());
    return ((Tree) Tree.fromJson(Json.parse(result.out())))
        .trees("answers").stream()
            .map(row -> row.text("result") + " " + row.number("lines") + " " + row.number("hints"))
            .toList();
  }

  @Test
  void teachersFileIsStillSolvedByItsSolution() {
    var result = shell.type("run", HOMEWORK, "--failures", "off");

    assertEquals(ExitCode.SUCCESS, result.exitCode(), result.out() + result.err());
  }

  @Test
  void rightAnswerPassesAndTheOneThatClosedTheShopFails() {
    var result = shell.type("run", HOMEWORK, "--answers", STORED + "/answers.csv");

    assertEquals(List.of("passed 2 1", "failed 3 0"), marks(HOMEWORK, "answers.csv"));
    assertTrue(result.out().matches("(?s).*lost at \\S+ The shop never closes.*"), result.out());
  }

  @Test
  void answerToGoalsOfHealthAndLossesStillPasses() {
    String homework = STORED.resolveSibling("9950b02/homework.yaml").toString();

    assertEquals(List.of("passed 2 1"), marks(homework, "../9950b02/answer.txt"));
  }

  @Test
  void downloadedAnswerIsMarked() {
    assertEquals(List.of("passed 2 1"), marks(HOMEWORK, "downloaded"));
  }

  @Test
  void linkStillHasTheExerciseThatWasAnswered(@TempDir Path directory) throws IOException {
    String link = Files.readString(STORED.resolve("exercise.txt")).strip();
    Path file = directory.resolve("homework.yaml");
    Files.writeString(file, ScenarioLink.read(link).scenario());

    assertEquals(List.of("passed 2 1", "failed 3 0"), marks(file.toString(), "answers.csv"));
  }

  @ParameterizedTest
  @CsvSource({
    "repair-after-the-power-cut, 2",
    "repair-dead-managers-count, 1",
    "repair-lost-managers, 3",
    "repair-swarm-from-backup, 5",
    "repair-k8s-after-an-edit, 4",
    "repair-k8s-dead-member, 5",
    "repair-k8s-from-snapshot, 3",
    "repair-k8s-lost-quorum, 9"
  })
  void answerToAShippedExerciseStillPasses(String name, int lines) {
    assertEquals(List.of("passed " + lines + " 0"), marks(name, "shipped/" + name + ".txt"));
  }

  @Test
  void answerToEarlierGoalsIsMarkedByTheTeachersAndIsNotCalledEdited(@TempDir Path directory)
      throws IOException {
    String name = "repair-dead-managers-count";
    Path stricter = directory.resolve("stricter.yaml");
    Files.writeString(
        stricter,
        BuiltInScenarios.text(name)
            .orElseThrow()
            .replace(
                "  goals:\n",
                "  goals:\n    - {text: m4 is removed, docker: node ls, lacks: m4}\n"));

    String out =
        shell
            .type("run", stricter.toString(), "--answers", STORED + "/shipped/" + name + ".txt")
            .out();

    assertTrue(
        out.contains("not met: m4 is removed") && out.contains("saw the goals of swarmsim 0.5.0"),
        out);
    assertFalse(out.contains("edited") || out.contains("other goals"), out);
  }
}
