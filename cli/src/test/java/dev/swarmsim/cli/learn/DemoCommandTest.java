package dev.swarmsim.cli.learn;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.Swarmsim;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.simulator.lessons.Course;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class DemoCommandTest {
  private static final String PROMPT = "(?m)^-- .* --\n";

  private static final Pattern CONDITION = Pattern.compile("\\b(up|running|node|replicas)\\(");

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @Test
  void withoutATerminalTheLessonNeverWaits() {
    assertEquals(ExitCode.SUCCESS, run(CliContext.none(), "demo", "quorum-loss"), err.toString());

    assertEquals(1, screens().size());
    assertShows(
        "The swarm does not have a leader. It's possible that too few managers are online. Make"
            + " sure more than half of the managers are online.");
    assertEquals(1, count("2 of 3 managers are needed; 1 is up."));
    assertShows("The quorum is lost.");
    assertShows("Result: 10 The failed command happened after all,");
    assertShows("swarmsim quorum 4");
  }

  /** Leaves out the slowest experiment; more-managers prints the same table. */
  static Stream<String> lessons() {
    return Course.names().stream().filter(name -> !name.equals("random-timeouts"));
  }

  @ParameterizedTest
  @MethodSource("lessons")
  @Tag("slow")
  void everyScreenFits80By24(String lesson) {
    assertEquals(
        ExitCode.SUCCESS,
        run(typing("\n".repeat(200)), "demo", lesson, "--seed", "7"),
        err.toString());

    assertEquals(
        List.of(), screens().stream().filter(screen -> screen.lines().count() > 22).toList());
    // A token cannot be broken.
    assertEquals(
        List.of(),
        out.toString()
            .lines()
            .filter(line -> line.length() > 80 && !line.contains("SWMTKN-"))
            .toList());
    assertFalse(out.toString().contains("This swarm differs"), out.toString());
    assertFalse(CONDITION.matcher(out.toString()).find(), out.toString());
  }

  @Test
  void learnerGuessesAndTypesCommands() {
    run(
        typing("9\nyes\ncrahs m2\nw1 docker info --format '{{.Name}}!'\n?\nshutdown m2\n"),
        "demo",
        "quorum-loss");

    assertFalse(screens().getFirst().contains("majority"));
    assertShows("did you mean: crash");
    assertShows("w1! Not done yet. m2 is still running.");
    assertShows("For this task, type: crash m2");
    assertShows("You guessed right: Yes");
    assertShows("Right guesses: 1 of 1.");
    assertFalse(out.toString().contains("> crash m2"));
  }

  @Test
  void choiceChangesTheOutcome() {
    run(typing("6\n1\n"), "demo", "crash-any-managers");

    assertShows("Not what you guessed. Result: Nobody m1 stays the leader only while it runs");
    assertShows("Who leads a minute later? You guessed: Still m1 Result: Nobody");
  }

  @Test
  void wrongActionIsNamedAndUndone() {
    run(typing("1\ncrash m1\n\ncrash m2\n"), "demo", "quorum-loss");

    assertShows("That was m1, not m2.");
    assertShows("You guessed right: Yes");
    assertFalse(out.toString().contains("This swarm differs"), out.toString());
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill web.1", "docker kill web.1"})
  void containerIsKilledByItsTasksName(String line) {
    // Three steps, of which two have a task, and the guess of the fourth.
    run(typing("\n".repeat(9) + line + "\n"), "demo", "quorum-loss");

    assertShows("> die web.1 with exit code 137");
    assertShows("7 of 8 run.");
  }

  @Test
  void learnerLooksAroundBeforeGuessing() {
    run(typing("w3 docker info\ndocker service rm agent\n3\n"), "demo", "one-task-missing");

    assertShows("Architecture: aarch64");
    assertShows("only commands that read can run");
    assertShows("You guessed right: Its container starts, and exits");
  }

  @Test
  void learnerRetriesGoesBackAndQuits() {
    assertEquals(
        ExitCode.SUCCESS,
        run(typing("back\n1\nretry\n2\n\n\nback\nq\n"), "demo", "lost-worker", "--seed", "42"));

    assertShows("This is the first step.");
    assertTrue(count("== 1/4") >= 3, out.toString());
    assertEquals(0, count("What to remember"));
  }

  @Test
  void listKeepsTheReleasedNames() {
    run(CliContext.none(), "demo");

    assertTrue(
        out.toString()
            .lines()
            .map(line -> line.replaceFirst(" .*", ""))
            .toList()
            .containsAll(
                List.of("quorum-loss", "leader-election", "lost-worker", "force-new-cluster")));
  }

  @Test
  void equalSeedsPrintTheSame() {
    run(CliContext.none(), "demo", "lost-worker", "--seed", "0x5");
    String first = out.toString();
    out.getBuffer().setLength(0);

    run(CliContext.none(), "demo", "lost-worker", "--seed", "5");

    assertEquals(first, out.toString());
  }

  @Test
  void redirectedOutputAndNoPauseNeverWait() {
    run(terminal(false, "", false), "demo", "one-commit");
    run(typing(""), "demo", "one-commit", "--no-pause");

    assertEquals(1, screens().size());
  }

  @Test
  void controlCEndsTheLessonAtTheNextPrompt() {
    assertEquals(ExitCode.INTERRUPTED, run(terminal(true, "", true), "demo", "quorum-loss"));

    assertShows("== 1/5");
    assertFalse(out.toString().contains("== 2/5"));
  }

  @Test
  void unknownNameGetsASuggestion() {
    assertEquals(ExitCode.USAGE, run(CliContext.none(), "demo", "quorum-los"));

    assertEquals(
        List.of("error: unknown lesson \"quorum-los\"", "  did you mean: quorum-loss"),
        err.toString().lines().toList());
  }

  private long count(String words) {
    return Pattern.compile(words, Pattern.LITERAL).matcher(out.toString()).results().count();
  }

  private void assertShows(String words) {
    assertTrue(out.toString().replaceAll("\\s+", " ").contains(words), words + " in\n" + out);
  }

  private List<String> screens() {
    return List.of(out.toString().split(PROMPT, -1));
  }

  private int run(CliContext context, String... arguments) {
    return new Swarmsim(new WorldSimulator(), context)
        .execute(new PrintWriter(out), new PrintWriter(err), arguments);
  }

  private CliContext typing(String typed) {
    return terminal(true, typed, false);
  }

  private CliContext terminal(boolean output, String typed, boolean interrupted) {
    return new CliContext(
        new TreeMap<>(Map.of("NO_COLOR", "1")),
        output,
        output,
        true,
        keyboard(typed),
        () -> interrupted,
        "swarmsim");
  }

  /** Types the lines one by one, and presses Enter in between whenever a screen is full. */
  private InputStream keyboard(String typed) {
    Iterator<String> lines = typed.lines().iterator();
    return new ByteArrayInputStream(new byte[0]) {
      @Override
      public synchronized int read(byte[] buffer, int offset, int length) {
        boolean paging = out.toString().endsWith("-- Enter shows more --\n");
        if (!paging && !lines.hasNext()) {
          return -1;
        }
        byte[] line = ((paging ? "" : lines.next()) + "\n").getBytes(StandardCharsets.UTF_8);
        System.arraycopy(line, 0, buffer, offset, line.length);
        return line.length;
      }
    };
  }
}
