package dev.swarmsim.simulator.run.terminal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Types the commands and files of a course on Docker into the terminal, in the course's order.
 *
 * <p>A file in {@code course-notes} is one session, and begins with its cluster. Then come:
 *
 * <pre>
 * ## TITLE      an item, which is one test
 * n1$ COMMAND   a line for a machine; "&gt; " continues it
 * ^C            it still runs after a minute, and is interrupted
 * exit 125      its exit code, if that is not 0
 * PATTERN       occurs in the output, after the pattern before it
 * ! PATTERN     does not occur in the output
 * </pre>
 */
final class CourseNotesTest {
  private static final long MINUTE = 60_000_000_000L;
  private static final Pattern TYPED = Pattern.compile("(\\w+)\\$ (.*(?:\n> .*)*)\n?((?s).*)");

  @TestFactory
  Stream<DynamicTest> dockerAndSwarmShowWhatTheCourseTeaches()
      throws IOException, ScenarioException {
    return items("docker.txt");
  }

  @TestFactory
  Stream<DynamicTest> kubernetesShowsWhatTheCourseTeaches() throws IOException, ScenarioException {
    return items("kubernetes.txt");
  }

  @TestFactory
  Stream<DynamicTest> composeShowsWhatTheCourseTeaches() throws IOException, ScenarioException {
    return items("compose.txt");
  }

  private static Stream<DynamicTest> items(String file) throws IOException, ScenarioException {
    List<String> parts =
        List.of(
            Files.readString(Path.of("src/test/resources/course-notes", file))
                .split("\n\n## ", -1));
    String scenario = "{scenario: 1, name: notes, cluster: " + parts.getFirst() + "}";
    WorldStage stage =
        WorldStage.open(ScenarioRunner.reader().read(file, scenario), RunOptions.DEFAULT, 0);
    return parts.stream()
        .skip(1)
        .map(item -> List.of(item.split("\n(?=\\w+\\$ )", -1)))
        .map(item ->
            dynamicTest(
                item.getFirst(), () -> item.stream().skip(1).forEach(one -> type(stage, one))));
  }

  private static void type(WorldStage stage, String entry) {
    Matcher typed = TYPED.matcher(entry);
    assertTrue(typed.matches(), entry);
    List<String> expected = typed.group(3).lines().toList();
    boolean interrupted = expected.contains("^C");

    TerminalLine line =
        stage
            .commands()
            .type(typed.group(1), typed.group(2).replace("\n> ", "\n"), TerminalLine.Listener.NONE);
    boolean ended = stage.await(line.result(), interrupted ? MINUTE : 3 * MINUTE);
    line.interrupt();
    assertTrue(stage.await(line.result(), MINUTE), entry);

    String output =
        line.output().stream().map(TerminalLine.Part::text).collect(Collectors.joining());
    String report = entry + "\n--- shows:\n" + output;
    assertEquals(!interrupted, ended, report);
    int exitCode = 0;
    int position = 0;
    for (String pattern : expected) {
      if (pattern.startsWith("exit ")) {
        exitCode = Integer.parseInt(pattern.substring("exit ".length()));
      } else if (pattern.startsWith("! ")) {
        assertFalse(matcher(pattern.substring(2), output).find(), report);
      } else if (!pattern.equals("^C")) {
        Matcher found = matcher(pattern, output);
        assertTrue(found.find(position), "no " + pattern + " in " + report);
        position = found.end();
      }
    }
    if (!interrupted) {
      assertEquals(exitCode, line.result().join().exitCode(), report);
    }
  }

  private static Matcher matcher(String pattern, String output) {
    return Pattern.compile(pattern, Pattern.MULTILINE).matcher(output);
  }
}
