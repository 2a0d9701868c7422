package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.cli.input.BuiltInScenarios;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class HelpTest {
  private static final int WIDEST = 80;
  private final TestTerminal shell = new TestTerminal(FakeSimulator.held()).calling("./swarmsim");

  private static final Map<List<String>, String> PRINTED = new HashMap<>();

  /** Returns the output of a command that several tests read. */
  private String printed(String... arguments) {
    return PRINTED.computeIfAbsent(List.of(arguments), _ -> shell.type(arguments).out());
  }

  static List<String> commands() {
    return needed();
  }

  private static List<String> needed(String... arguments) {
    return CommandTable.neededFor(arguments).stream().map(CommandTable.Row::name).toList();
  }

  @Test
  void onlyTheNamedCommandIsConstructed() {
    assertEquals(List.of("run"), needed("run", "help"));
  }

  @Test
  void overviewFitsOneScreen() {
    String help = shell.type("help").out();

    Golden.check("help.txt", help);
    assertTrue(help.lines().count() < 24 && help.lines().allMatch(line -> line.length() <= WIDEST));
  }

  @Test
  void helpAllHasTheCommandsAndExitCodes() {
    String help = printed("help", "all");

    Golden.check("help-all.txt", help);
    assertTrue(help.lines().allMatch(line -> line.length() <= WIDEST), help);
  }

  @Test
  void longExamplesAreContinuedOnTheNextLine() {
    Golden.check("help-serve.txt", shell.type("help", "serve").out());
  }

  @Test
  void globalOptionMayComeBeforeTheCommand() {
    assertEquals(shell.type("version"), shell.type("--color", "never", "version"));
  }

  @ParameterizedTest
  @MethodSource("commands")
  void helpAllListsEveryCommandWithItsSummary(String command) {
    String summary = printed(command, "--help").lines().findFirst().orElseThrow();

    String line =
        printed("help", "all")
            .lines()
            .filter(one -> one.startsWith("  " + command + " "))
            .findFirst()
            .orElse("");

    assertTrue(summary.endsWith(".") && line.endsWith(summary), line);
    assertTrue(line.length() <= WIDEST, line);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void everyCommandShowsAnExampleBeforeItsOptions(String command) {
    String help = printed(command, "--help");

    int example = help.indexOf("\n  ./swarmsim " + command);
    assertTrue(example > 0, help);
    assertTrue(example < help.indexOf("\nUsage: "), help);
  }

  /** Returns the help's examples that use an existing scenario and write no file. */
  static List<String> examples() {
    var shell = new TestTerminal(FakeSimulator.held());
    return Stream.of("explain", "inspect", "replay", "run", "step", "validate")
        .flatMap(command -> shell.type(command, "--help").out().lines())
        .filter(line ->
            BuiltInScenarios.text(
                    line.replaceFirst("^  swarmsim [a-z]+ (?:scenarios/)?([a-z-]+).*", "$1"))
                .isPresent())
        .filter(
            line -> line.startsWith("  swarmsim ") && !line.matches("  swarmsim (demo|lesson) .*"))
        .filter(line -> !line.matches(".* (-o|--record|--html|--history) .*"))
        .map(line -> line.strip().replaceFirst("^swarmsim ", "").replaceFirst(" {2,}.*", ""))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("examples")
  void helpExamplesCanBeRun(String example) {
    String[] words = example.replace("scenarios/", "../scenarios/").split(" ", -1);

    var result = new TestTerminal(new WorldSimulator()).type(words);

    assertEquals(0, result.exitCode(), result.out() + result.err());
  }

  @Test
  void examplesOfExplainShowWhatTheySay() {
    var shell = new TestTerminal(new WorldSimulator());

    String moved = shell.type("explain", "../scenarios/worker-lost.yaml", "web").out();

    assertTrue(examples().contains("explain worker-lost web"));
    assertTrue(moved.contains(" is marked for shutdown: node w1 is down"), moved);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void helpFitsATerminal(String command) {
    String help = printed(command, "--help");

    assertTrue(help.lines().allMatch(line -> line.length() <= WIDEST), help);
  }

  @ParameterizedTest
  @MethodSource("commands")
  void helpOfACommandAndItsHelpOptionAreTheSame(String command) {
    assertEquals(printed(command, "--help"), shell.type("help", command).out());
  }

  @Test
  void printedCommandsStartWithTheLauncherName() {
    var shell = new TestTerminal(new WorldSimulator()).calling("/opt/50%/swarmsim");

    assertTrue(shell.type("help").unpadded().contains("/opt/50%/swarmsim demo quorum-loss"));
    assertTrue(shell.type("step", "--help").out().contains("| /opt/50%/swarmsim step"));
    assertEquals("  see: /opt/50%/swarmsim run --help\n", lastLine(shell.type("run").err()));
    assertTrue(
        shell
            .type("quorum", "--simulate", "0")
            .lastLine()
            .startsWith("  /opt/50%/swarmsim quorum 4 "));
  }

  private static String lastLine(String text) {
    return text.substring(text.lastIndexOf('\n', text.length() - 2) + 1);
  }

  @Test
  void withoutACommandTheProgramShowsItsHelp() {
    var result = shell.type();

    assertEquals(0, result.exitCode());
    assertEquals(shell.type("help").out(), result.out());
    assertTrue(result.out().contains("no command changes a real swarm or cluster"), result.out());
  }
}
