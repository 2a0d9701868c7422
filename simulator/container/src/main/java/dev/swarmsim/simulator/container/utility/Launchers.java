package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.container.shell.ChargedText;
import dev.swarmsim.simulator.container.shell.Launch;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.Script;
import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The utilities that run another command, such as {@code xargs} and {@code watch}. */
final class Launchers {
  private static final int SOME_FAILED = 123;
  private static final int NOT_FOUND = 127;
  private static final long MIN_PERIOD_NANOS = 100_000_000;

  private Launchers() {}

  static int xargs(ProgramCall call) {
    ToolOptions options = call.options(call.arguments(), "n,max-args= I= r,no-run-if-empty", true);
    List<String> command = options.operands().isEmpty() ? List.of("echo") : options.operands();
    String input = call.input();
    List<String> lines = call.lines(input);
    if (options.has("I")) {
      String mark = options.text("I").orElseThrow();
      ToolOptions.require(!mark.isEmpty() && !options.has("n"), "this use of -I");
      List<String> items =
          lines.stream().filter(line -> !line.isBlank()).map(Launchers::unquoted).toList();
      return runAll(
          call,
          items.size(),
          i -> command.stream().map(word -> replaced(call, word, mark, items.get(i))).toList());
    }
    List<String> items = DockerCommandLine.parse(input);
    int size = Math.max(1, options.text("n").map(ToolOptions::count).orElse(items.size()));
    return runAll(
        call,
        Math.max(Math.ceilDiv(items.size(), size), options.has("r") ? 0 : 1),
        i ->
            Stream.concat(
                    command.stream(),
                    items.subList(i * size, Math.min(items.size(), (i + 1) * size)).stream())
                .toList());
  }

  private static String replaced(ProgramCall call, String word, String mark, String item) {
    String[] parts = word.split(Pattern.quote(mark), -1);
    ChargedText text = call.newText().add(parts[0]);
    Stream.of(parts).skip(1).forEach(part -> text.add(item).add(part));
    return text.toString();
  }

  /** With {@code -I}, quotes are removed, but blanks do not separate. */
  private static String unquoted(String line) {
    return line.matches(".*['\"\\\\].*")
        ? String.join(" ", DockerCommandLine.parse(line))
        : line.stripLeading();
  }

  private static int runAll(ProgramCall call, int count, IntFunction<List<String>> command) {
    return call.then(
        new Launch(count, command, Map.of(), 0, code -> code == NOT_FOUND ? code : SOME_FAILED));
  }

  /** GNU's egrep is a script that starts grep, and BusyBox's is grep itself. */
  static int egrep(ProgramCall call) {
    return !call.isGnu()
        ? Grep.run(call)
        : call.then(
            Launch.of(
                Stream.concat(Stream.of("grep", "-E"), call.arguments().stream()).toList(),
                Map.of(),
                0));
  }

  /** Runs a program with more variables, or prints them all. */
  static int env(ProgramCall call) {
    List<String> words = call.options(call.arguments(), "", true).operands();
    List<String> command = words.stream().dropWhile(word -> word.indexOf('=') > 0).toList();
    var variables = new TreeMap<String, String>();
    for (String word : words.subList(0, words.size() - command.size())) {
      variables.put(word.substring(0, word.indexOf('=')), word.substring(word.indexOf('=') + 1));
    }
    return call.then(Launch.of(command.isEmpty() ? List.of("printenv") : command, variables, 0));
  }

  static int timeout(ProgramCall call) {
    List<String> words = call.options(call.arguments(), "", true).operands(2, Integer.MAX_VALUE);
    String time = words.getFirst();
    ToolOptions.require(time.matches("[1-9]\\d{0,5}[smh]?"), "the duration " + time);
    long seconds =
        Long.parseLong(time.replaceFirst("[smh]", ""))
            * (time.endsWith("h") ? 3_600 : time.endsWith("m") ? 60 : 1);
    return call.then(Launch.of(words.subList(1, words.size()), Map.of(), seconds * 1_000_000_000L));
  }

  static CompletableFuture<Integer> watch(ProgramCall call) {
    ToolOptions.require(call.isOnMachine(), "in a container, a screen");
    var options = ToolOptions.beforeCommand(call.arguments(), "n,interval=");
    String command = String.join(" ", options.operands(1, Integer.MAX_VALUE));
    long periodNanos =
        Math.max(
            MIN_PERIOD_NANOS, options.has("n") ? options.nanos("n").orElse(0L) : 2_000_000_000L);
    long tenths = periodNanos / MIN_PERIOD_NANOS;
    String title =
        "%sEvery %d.%ds: %s\n\n".formatted(Utilities.CLEAR, tenths / 10, tenths % 10, command);
    var ended = new CompletableFuture<Integer>();
    repeat(call, title, ShellLine.read(command), periodNanos, ended);
    return ended;
  }

  private static void repeat(
      ProgramCall call,
      String title,
      Script script,
      long periodNanos,
      CompletableFuture<Integer> ended) {
    call.print(title);
    var _ =
        call.spawn(script)
            .status()
            .thenCompose(code ->
                code == ShellLine.INTERRUPTED ? ended.thenAccept(_ -> {}) : call.sleep(periodNanos))
            .thenRun(() -> repeat(call, title, script, periodNanos, ended))
            .exceptionally(failure -> {
              ended.completeExceptionally(failure);
              return null;
            });
  }
}
