package dev.swarmsim.simulator.container.utility;

import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.shell.Script;
import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The utilities that run another command, such as {@code xargs} and {@code watch}. */
final class Launchers {
  private static final int SOME_FAILED = 123;
  private static final int TIMED_OUT = 124;
  private static final int NOT_FOUND = 127;
  private static final long MIN_PERIOD_NANOS = 100_000_000;

  private Launchers() {}

  static CompletableFuture<Integer> xargs(ProgramCall call) {
    var options = ToolOptions.beforeCommand(call.arguments(), "n,max-args= I= r,no-run-if-empty");
    List<String> command = options.operands().isEmpty() ? List.of("echo") : options.operands();
    String input = call.input();
    if (options.has("I")) {
      String mark = options.text("I").orElseThrow();
      ToolOptions.require(!mark.isEmpty() && !options.has("n"), "this use of -I");
      Stream<String> items = input.lines().filter(line -> !line.isBlank()).map(Launchers::unquoted);
      return runAll(
          call,
          items
              .map(item -> command.stream().map(word -> word.replace(mark, item)).toList())
              .iterator(),
          0);
    }
    List<String> items = DockerCommandLine.parse(input);
    int size = Math.max(1, options.text("n").map(ToolOptions::count).orElse(items.size()));
    int count = Math.max(Math.ceilDiv(items.size(), size), options.has("r") ? 0 : 1);
    Stream<List<String>> commands =
        IntStream.range(0, count)
            .mapToObj(i -> items.subList(i * size, Math.min(items.size(), (i + 1) * size)))
            .map(some -> Stream.concat(command.stream(), some.stream()).toList());
    return runAll(call, commands.iterator(), 0);
  }

  /** With {@code -I}, quotes are removed, but blanks do not separate. */
  private static String unquoted(String line) {
    return line.matches(".*['\"\\\\].*")
        ? String.join(" ", DockerCommandLine.parse(line))
        : line.stripLeading();
  }

  private static CompletableFuture<Integer> runAll(
      ProgramCall call, Iterator<List<String>> commands, int before) {
    int status = before;
    while (commands.hasNext() && status < TIMED_OUT) {
      CompletableFuture<Integer> next = call.spawn(Script.ofWords(commands.next())).status();
      if (!next.isDone()) {
        int earlier = status;
        return next.thenCompose(code -> runAll(call, commands, combined(earlier, code)));
      }
      status = combined(status, next.join());
    }
    return CompletableFuture.completedFuture(status);
  }

  private static int combined(int before, int code) {
    return code == 0
        ? before
        : code == NOT_FOUND || code == ShellLine.INTERRUPTED ? code : SOME_FAILED;
  }

  static CompletableFuture<Integer> egrep(ProgramCall call) {
    return call.spawn(
            Script.ofWords(
                Stream.concat(Stream.of("grep", "-E"), call.arguments().stream()).toList()))
        .status();
  }

  static CompletableFuture<Integer> watch(ProgramCall call) {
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
                code == ShellLine.INTERRUPTED
                    ? ended.thenAccept(none -> {})
                    : call.sleep(periodNanos))
            .thenRun(() -> repeat(call, title, script, periodNanos, ended))
            .exceptionally(failure -> {
              ended.completeExceptionally(failure);
              return null;
            });
  }

  static CompletableFuture<Integer> timeout(ProgramCall call) {
    List<String> words =
        ToolOptions.beforeCommand(call.arguments(), "").operands(2, Integer.MAX_VALUE);
    String time = words.getFirst();
    ToolOptions.require(time.matches("[1-9]\\d{0,5}[smh]?"), "the duration " + time);
    long seconds =
        Long.parseLong(time.replaceFirst("[smh]", ""))
            * (time.endsWith("h") ? 3_600 : time.endsWith("m") ? 60 : 1);
    long nanos = seconds * 1_000_000_000L;
    long deadlineNanos = call.machine().nowNanos() + nanos;
    ShellLine child = call.spawn(Script.ofWords(words.subList(1, words.size())));
    Runnable cancel = call.machine().after(nanos, child::interrupt);
    return child
        .status()
        .thenApply(code -> {
          cancel.run();
          return call.machine().nowNanos() >= deadlineNanos ? TIMED_OUT : code;
        });
  }
}
