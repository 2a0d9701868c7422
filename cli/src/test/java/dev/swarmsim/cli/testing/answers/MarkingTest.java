package dev.swarmsim.cli.testing.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.cli.input.ScenarioLink;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.zip.DeflaterOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MarkingTest {
  private static final String EXERCISE =
      """
      scenario: 1
      name: two-down
      about: Bring the quorum back.
      cluster: {managers: 3}
      steps:
        - {at: 5s, crash: [m2, m3]}
      exercise:
        title: Two down
        start: 30s
        goals:
          - {text: It takes writes, if: writable}
      """;
  private static final String RIGHT = answer("docker swarm init --force-new-cluster", "2m");

  private final TestTerminal shell = new TestTerminal(new WorldSimulator());
  @TempDir private Path directory;

  private static String answer(String line, String until) {
    return EXERCISE
        + "  answer: {until: %s, lines: [{at: 31s, on: m1, shell: \"%s\"}]}\n"
            .formatted(until, line);
  }

  private static String link(String scenario) {
    var packed = new ByteArrayOutputStream();
    try (var stream = new DeflaterOutputStream(packed)) {
      stream.write(scenario.getBytes(StandardCharsets.UTF_8));
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return "https://school.example/live.html#v=2&by=0.5.0&scenario="
        + Base64.getUrlEncoder().withoutPadding().encodeToString(packed.toByteArray());
  }

  private List<Map<?, ?>> mark(Path answers) throws IOException {
    Path exercise = Files.writeString(directory.resolve("exercise.yaml"), EXERCISE);
    var result =
        shell.type("run", exercise.toString(), "--answers", answers.toString(), "--format", "json");
    List<Map<?, ?>> rows =
        ((List<?>) ((Map<?, ?>) Json.parse(result.out())).get("answers"))
            .stream().<Map<?, ?>>map(row -> (Map<?, ?>) row).toList();
    assertEquals(
        rows.stream().allMatch(row -> row.get("result").equals("passed")) ? 0 : 1,
        result.exitCode());
    return rows;
  }

  private List<Map<?, ?>> mark(String list) throws IOException {
    return mark(Files.writeString(directory.resolve("answers.txt"), list));
  }

  private static List<String> brief(List<Map<?, ?>> rows) {
    return rows.stream().map(row -> row.get("name") + " " + row.get("result")).toList();
  }

  @Test
  void eachAnswerGetsItsRowWhateverTheOthersAre() throws IOException {
    String list =
        String.join(
            "\n",
            "Name, Link",
            "cut, " + link(RIGHT).substring(0, 150),
            "none,",
            "wrong, " + link(answer("restart m2", "2m")),
            "unanswered, " + link(EXERCISE),
            "garbled, " + link("scenario: ["),
            "lesson, https://school.example/quorum-loss.html#lesson=1&steps=g0&of=0",
            "huge, " + link("#".repeat(2 << 20)),
            "right, " + link(RIGHT));

    assertEquals(
        List.of(
            "cut invalid",
            "none invalid",
            "wrong failed",
            "unanswered invalid",
            "garbled invalid",
            "lesson invalid",
            "huge invalid",
            "right passed"),
        brief(mark(list)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "if: writable|if: writable or up(m1)|other goals",
        "start: 30s|start: 30s\\n  stays: 1s|other goals",
        "start: 30s|start: 30s\\n  faults: restart|other goals",
        "start: 30s|start: 20s|another start",
        "[m2, m3]|m2|another start",
        "cluster:|seed: 7\\ncluster:|another start",
        "cluster:|files: {a: b}\\ncluster:|another start"
      })
  void anAnswerToAnEditedExerciseFails(String given, String edited, String remark)
      throws IOException {
    Map<?, ?> row = mark(link(RIGHT.replace(given, edited.replace("\\n", "\n")))).getFirst();

    assertEquals("failed", row.get("result"));
    assertTrue(row.get("remarks").toString().contains(remark), row::toString);
  }

  @Test
  void theTeacherMayRewordTheExercise() throws IOException {
    String older = RIGHT.replace("Bring the", "Get the").replace("It takes", "It accepts");

    assertEquals("passed", mark(link(older)).getFirst().get("result"));
  }

  @Test
  void aCopyIsPointedOut() throws IOException {
    List<Map<?, ?>> rows = mark("a " + link(RIGHT) + "\nb " + link(RIGHT));

    assertEquals(List.of(), rows.getFirst().get("remarks"));
    assertTrue(rows.getLast().get("remarks").toString().contains("same lines and times"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Zoë %s.",
        "\"Zoë\",\"%s\"\r\n",
        "Name;Link\r\nZoë;%s\r\n;\r\n",
        "%s\tZoë",
        "Homework 3;\nName;Link\nZoë;%s",
        "All students\nSurname\tSubmission\tLink\nZoë\tlate\t%s",
        "Time,Name,Link,Comment\n10:00,Zoë,%s,\"it was hard,\nsorry\"\n",
        """
        From: Zoë <z@school.example>
        Subject: homework

        Hello,
        my link: %s
        > Solve https://school.example/live.html#v=2&name=two-down
        """,
        "Zoë: <%s>",
        "- [Zoë](%s)"
      })
  void aListMayHaveAnyUsualForm(String form) throws IOException {
    for (String charset : List.of("UTF-8", "UTF-16")) {
      byte[] bytes = form.formatted(link(RIGHT)).getBytes(Charset.forName(charset));

      assertEquals(
          List.of("Zoë passed"), brief(mark(Files.write(directory.resolve("list.csv"), bytes))));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Ann Lee,Student,\nCy,Student,ill\nBob,Student,%s",
        "Lee,Ann,\nLink,Anna,\nWu,Bob,%s",
        "Lee,Ann,\nLink,Anna,ill\nWu,Bob,%s",
        "Ann,Student,\nCy,Guest,\nBob,Guest,%s"
      })
  void aHeadingWordInAStudentsRowMakesNoHeading(String form) throws IOException {
    assertEquals(3, mark(form.formatted(link(RIGHT))).size());
  }

  @Test
  void eachLineThatIsTakenAsAHeadingIsNamed() {
    var headings = new ArrayList<AnswerFiles.Heading>();

    new AnswerText("list", "Homework 3;\nName;Link\nZoë;" + link(RIGHT)).ofClass(headings::add);

    assertEquals(
        List.of(
            new AnswerFiles.Heading("list:1", "Homework 3"),
            new AnswerFiles.Heading("list:2", "Name Link")),
        headings);
  }

  @ParameterizedTest
  @ValueSource(strings = {"Student 1", "Student A;", "Zoë, no answer", "z@student.example;ill"})
  void aStudentWithoutALinkIsMarkedAlsoOnTheFirstLine(String line) throws IOException {
    List<Map<?, ?>> rows = mark(line + "\nStudent 2;\nStudent 3;" + link(RIGHT));

    assertEquals(
        List.of("invalid", "invalid", "passed"),
        rows.stream().map(row -> row.get("result")).toList());
    assertEquals(line.replaceAll("[;,] ?", " ").strip(), rows.getFirst().get("name"));
  }

  @Test
  void aLinkMayBeWrappedOrEscapedByMail() throws IOException {
    String link = link(RIGHT);
    String redirected =
        "https://mail.example/?url=%s&data=1"
            .formatted(URLEncoder.encode(link, StandardCharsets.UTF_8));
    String list =
        "a %s\nb %s\nc %s\n"
            .formatted(link.replaceAll(".{72}", "$0\n> "), link.replace("&", "&amp;"), redirected);

    assertEquals(List.of("a passed", "b passed", "c passed"), brief(mark(list)));
  }

  @Test
  void theSourceOfAMailIsRead() throws IOException {
    String encoded = link(RIGHT).replace("=", "=3D").replaceAll(".{75}", "$0=\r\n");

    assertEquals(
        List.of("a passed", "b invalid"), brief(mark("From: a\n" + encoded + "\nFrom: b\nSorry.")));
  }

  @Test
  void aDirectoryHasAFileForEachStudent() throws IOException {
    Path answers = Files.createDirectories(directory.resolve("answers/a")).getParent();
    Files.writeString(
        answers.resolve("a/text.html"),
        "<p>\n<a href=\"%1$s\">%1$s</a></p>".formatted(link(RIGHT)));
    Files.writeString(answers.resolve("b.yaml"), RIGHT);
    Files.writeString(answers.resolve("c.txt"), "I had no time.");

    assertEquals(
        List.of("passed", "passed", "invalid"),
        mark(answers).stream().map(row -> row.get("result")).toList());
  }

  @Test
  void anEndlessAnswerIsStoppedByItsEvents() throws ScenarioException {
    ScenarioReader reader = ScenarioRunner.reader();
    String endless = link(answer("while true; do docker ps; done", "24h"));

    Marker.Mark mark =
        new Marker(reader.read("own", EXERCISE), reader, 3_000)
            .mark(
                new AnswerFiles.HandedIn("list", "", () -> ScenarioLink.read(endless)),
                () -> false);

    assertEquals(Marker.Result.UNDECIDED, mark.result());
  }

  @Test
  void noAnswerReadsAFileOfTheTeacher() throws IOException {
    Path secret = Files.writeString(directory.resolve("secret.txt"), "the grades");
    String line =
        "docker swarm init --force-new-cluster; sleep 30; docker config create c secret.txt; docker"
            + " config inspect --pretty c";
    Path downloaded = Files.writeString(directory.resolve("answer.yaml"), answer(line, "2m"));
    String imported = RIGHT.replace("{managers: 3}", "{from: '" + secret + "'}");

    String out = shell.type("run", downloaded.toString(), "-v").out();

    assertTrue(out.contains("no such file") && !out.contains("the grades"), out);
    assertTrue(
        mark(link(imported)).toString().contains("only a scenario that is read from a file"));
  }

  @Test
  void aSingleLinkRunsAsItsScenario() {
    var result = shell.type("run", link(RIGHT) + ".");

    assertEquals(0, result.exitCode(), result.err());
    assertTrue(result.out().contains("$ docker swarm init --force-new-cluster"), result.out());
    assertFalse(result.out().contains("school.example"));
  }

  @Test
  void aLinkThatIsCutOffAnywhereIsRejected() {
    String link = link(RIGHT);

    for (int length = 0; length < link.length(); length++) {
      String cut = link.substring(0, length);
      assertThrows(IllegalArgumentException.class, () -> ScenarioLink.read(cut), cut);
    }
  }

  @Test
  void aLinkOfRelease38a71d5Runs() throws IOException {
    String link = Files.readString(Path.of("src/test/resources/stored/38a71d5/link.txt"));

    assertEquals(0, shell.type("run", "#" + link.strip()).exitCode());
  }

  @Test
  void anOptionThatWouldBeIgnoredIsRefused() {
    var result = shell.type("run", "repair-lost-managers", "--answers", "x", "--seed", "1");

    assertTrue(result.err().contains("--seed does not work with --answers"), result.err());
  }
}
