package dev.swarmsim.simulator.lessons;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.Problem;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.read.ScenarioDocument;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LessonReaderTest {
  private static final String HEAD =
      "lesson: 1\nname: x\ntitle: X\ncluster: {managers: 3}\nsteps:\n";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {title: A, sya: b}                              | 14 | did you mean: say
          {title: A, then: {crahs: m1}}                   | 21 | did you mean: crash
          {title: A, then: {untl: writable}}              | 20 | did you mean: until
          {title: A, then: {until: writeable}}            | 28 | did you mean: writable
          {title: A, then: {show: swam}}                  | 27 | did you mean: swarm
          {title: A, then: {crash: m4}}                   | 28 | m4
          {title: A, then: {at: 5s, crash: m1}}           | 21 | leave out "at"
          {title: A, then: {wait: 1h}}                    | 27 | at most 10m
          {title: A, then: {election-timeouts: 1ms..2ms}} | 40 | from 10ms to 5s
          {title: A, say: "${leeder}"}                    | 19 | did you mean: leader
          {title: A, ask: B}                              | 19 | needs "options"
          {title: A, ask: B, options: [c, d]}             | 31 | no option can be right
          {title: A, do: {crash: m1}}                     | 18 | needs "task"
          {title: A, layers: [zone]}                      | 23 | did you mean: zones
          {title: A, say: {say: B, point: "a b c"}}       | 35 | point at a machine
          {title: A, say: "${who}"}                       | 19 | only in a stop
          {title: A, stops: {say: B}}                     | 21 | needs "event" or "when"
          {title: A, stops: {say: B, event: elect}}       | 37 | did you mean: elected
          {title: A, score: {text: B}}                    | 21 | either "if" or "always"
          {title: A, then: {on: m1, edit: a, add: b}}     | 20 | needs "below" and "add"
          {title: A, then: {retry: {crash: m1}}}          | 28 | only a command
          just text                                       | 3  | must be a mapping
          """)
  void errorHasItsPlaceAndAdvice(String step, int column, String advice) {
    List<Problem> problems = problems(HEAD + "- " + step);

    assertEquals(List.of("x.yaml:6:" + column), problems.stream().map(Problem::place).toList());
    assertTrue(problems.getFirst().render().contains(advice), problems.getFirst().render());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"", "# only a comment", "[]", "scenario: 1\nname: x\ncluster: {managers: 1}"})
  void otherFilesAreNotLessons(String text) {
    assertEquals(
        "this is not a lesson; a lesson begins with \"lesson: 1\"",
        problems(text).getFirst().message());
  }

  @Test
  void errorsOfSwarmAndStepsAreReportedTogether() {
    String text = HEAD.replace("lesson: 1", "lesson: 2").replace(": 3", ": many") + "- {say: A}";

    assertEquals(List.of(1, 4, 6), problems(text).stream().map(Problem::line).toList());
  }

  @Test
  void tooManyCombinationsAreRejected() {
    String text = HEAD + "- {title: A, choose: [{text: b}, {text: c}]}\n".repeat(7);

    assertTrue(problems(text).getFirst().message().contains("128 combinations"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void fileFromWindowsIsRead(Charset charset, @TempDir Path directory) throws Exception {
    Path file =
        Files.write(
            directory.resolve("x.yaml"),
            ("\ufeff" + HEAD + "- title: Größe\n").replace("\n", "\r\n").getBytes(charset));

    assertEquals(
        "Größe",
        LessonReader.read("x", ScenarioDocument.text(file), ScenarioRunner.reader())
            .steps()
            .getFirst()
            .title());
  }

  private static List<Problem> problems(String text) {
    return assertThrows(
            ScenarioException.class,
            () -> LessonReader.read("x.yaml", text, ScenarioRunner.reader()))
        .problems();
  }
}
