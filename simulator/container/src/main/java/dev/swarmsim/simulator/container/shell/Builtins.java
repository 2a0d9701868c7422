package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.time.VirtualClock;
import java.math.BigDecimal;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The table of supported commands. They may have a standard directory prefix such as {@code /bin/}.
 */
final class Builtins {
  private static final Pattern SLEEP = Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?)([smhd]?)");
  private static final Pattern DIRECTORY = Pattern.compile("^(/usr)?/s?bin/(?=\\w)");
  private static final List<String> SIGTERM = List.of("TERM", "SIGTERM", "15");
  private static final List<String> END_OF_SCRIPT = List.of("EXIT", "0");
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss 'UTC' yyyy", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** Commands that exist as executables and can run without a shell. */
  private static final Set<String> PROGRAMS =
      Set.of(
          "cat",
          "cp",
          "mv",
          "seq",
          "date",
          "echo",
          "env",
          "false",
          "hostname",
          "ls",
          "mkdir",
          "id",
          "whoami",
          "printf",
          "printenv",
          "pwd",
          "rm",
          "sh",
          "bash",
          "ash",
          "sleep",
          "test",
          "touch",
          "true",
          "[");

  private static final Set<String> SHELL_BUILTINS =
      Set.of(":", "break", "cd", "continue", "exec", "exit", "export", "read", "set", "trap");

  private final Shell shell;
  private final FileCommands files;
  private final ToolCommands tools;
  private final ScriptFiles scripts;

  Builtins(Shell shell) {
    this.shell = shell;
    this.files = new FileCommands(shell);
    this.tools = new ToolCommands(shell);
    this.scripts = new ScriptFiles(shell);
  }

  /** Returns whether a name or path is a supported executable. */
  static boolean isProgram(String word) {
    String name = DIRECTORY.matcher(word).replaceFirst("");
    return PROGRAMS.contains(name) || ToolCommands.has(name);
  }

  /** Returns whether a name is a supported executable or shell builtin. */
  static boolean known(String word) {
    return isProgram(word) || SHELL_BUILTINS.contains(word);
  }

  /**
   * Runs a command.
   *
   * @throws IllegalArgumentException if its arguments cannot be parsed
   */
  ControlFlow run(List<String> words) {
    List<String> rest = words.subList(1, words.size());
    String name = DIRECTORY.matcher(words.getFirst()).replaceFirst("");
    if (name.equals("wait") && shell.clock().lastJob() > 0) {
      return shell.clock().awaitJobs(rest);
    }
    if (shell.context().fullySimulated()) {
      if (name.equals("tar")) {
        return new TarCommand(shell).run(rest);
      } else if (name.equals("mount") && rest.isEmpty()) {
        return print(shell.context().mounts().describe());
      }
    }
    return switch (name) {
      case "true", ":" -> shell.ended(0);
      case "false" -> shell.ended(1);
      case "break" -> ControlFlow.BREAK;
      case "continue" -> ControlFlow.CONTINUE;
      case "cat" -> files.cat(rest);
      case "cd" -> files.changeDirectory(rest);
      case "cp", "mv" -> files.copy(name, rest);
      case "date" -> rest.isEmpty() ? print(date() + "\n") : ControlFlow.UNKNOWN;
      case "echo" -> echo(rest);
      case "env" -> env(rest);
      case "printenv" -> rest.isEmpty() ? print(environment()) : printenv(rest);
      case "exec" -> exec(rest.stream().dropWhile("exec"::equals).toList());
      case "exit" -> exit(rest);
      case "export" -> export(rest);
      case "hostname" -> print(shell.context().host() + "\n");
      case "id" -> printIfKnown(shell.context().identity().id(rest));
      case "whoami" -> printIfKnown(shell.context().identity().whoami());
      case "printf" ->
          PrintfCommand.format(rest, shell.work()::counted)
              .map(this::print)
              .orElse(ControlFlow.UNKNOWN);
      case "ls" -> files.ls(rest);
      case "mkdir" -> files.mkdir(rest);
      case "touch" -> files.touch(rest);
      case "pwd" -> print(shell.tree().directory() + "\n");
      case "read" -> ReadCommand.run(shell, rest);
      case "rm" -> files.remove(rest);
      case "seq" -> seq(rest);
      case "set" -> set(rest);
      case "sh", "bash", "ash" -> scripts.sh(rest);
      case "sleep" -> {
        shell.clock().runs(String.join(" ", words));
        yield sleep(rest);
      }
      case "test" -> test(rest);
      case "trap" -> trap(rest);
      case "[" -> bracket(rest);
      default ->
          ToolCommands.has(name) ? tools.run(name, rest) : scripts.execute(words.getFirst(), rest);
    };
  }

  private ControlFlow print(String text) {
    shell.print(shell.work().counted(text));
    return shell.ended(0);
  }

  private ControlFlow printIfKnown(Optional<String> line) {
    return line.map(text -> print(text + "\n")).orElse(ControlFlow.UNKNOWN);
  }

  private ControlFlow echo(List<String> words) {
    boolean open = !words.isEmpty() && words.getFirst().equals("-n");
    String text = String.join(" ", open ? words.subList(1, words.size()) : words);
    return print(open ? text : text + "\n");
  }

  private String date() {
    return DATE.format(
        VirtualClock.EPOCH.plusNanos(shell.context().startedAtNanos() + shell.nanos()));
  }

  private String environment() {
    var text = new StringBuilder();
    shell.scope().environment().forEach((name, value) -> text.append(name + "=" + value + "\n"));
    return text.toString();
  }

  /** Runs a program with more variables, or prints them all. Options are not supported. */
  private ControlFlow env(List<String> rest) {
    List<String> command = rest.stream().dropWhile(word -> word.indexOf('=') > 0).toList();
    if (!command.isEmpty()
        && (shell.isOnMachine()
            ? command.getFirst().startsWith("-")
            : !isProgram(command.getFirst()))) {
      return ControlFlow.UNKNOWN;
    }
    return shell
        .scope()
        .prefixed(variables -> {
          for (String word : rest.subList(0, rest.size() - command.size())) {
            variables.put(
                word.substring(0, word.indexOf('=')), word.substring(word.indexOf('=') + 1));
          }
          if (command.isEmpty()) {
            return print(environment());
          }
          return shell.isOnMachine() ? shell.run(Script.ofWords(command)) : run(command);
        });
  }

  private ControlFlow printenv(List<String> rest) {
    String value = shell.scope().environment().get(rest.getFirst());
    if (rest.size() > 1 || value == null) {
      // An image may set the variable.
      return rest.size() == 1 && shell.isOnMachine() ? shell.ended(1) : ControlFlow.UNKNOWN;
    }
    return print(value + "\n");
  }

  private ControlFlow exec(List<String> rest) {
    if (rest.isEmpty()) {
      return shell.ended(0);
    }
    return shell
        .continuation()
        .then(run(rest), flow -> flow == ControlFlow.NEXT ? ControlFlow.EXIT : flow);
  }

  private ControlFlow exit(List<String> rest) {
    if (!rest.isEmpty()) {
      if (rest.size() > 1 || !rest.getFirst().matches("[0-9]{1,9}")) {
        return ControlFlow.UNKNOWN;
      }
      var _ = shell.ended(Integer.parseInt(rest.getFirst()));
    }
    return ControlFlow.EXIT;
  }

  private ControlFlow export(List<String> rest) {
    for (String word : rest) {
      int sign = word.indexOf('=');
      if (sign > 0) {
        shell.scope().set(word.substring(0, sign), word.substring(sign + 1));
      }
      shell.scope().state().export(sign > 0 ? word.substring(0, sign) : word);
    }
    return shell.ended(0);
  }

  private ControlFlow set(List<String> rest) {
    for (String word : ScriptFiles.withShortOptions(rest)) {
      if (!word.matches("-[eux]+")) {
        return ControlFlow.UNKNOWN;
      }
      if (word.contains("e")) {
        shell.scope().set(ShellScope.Option.ERREXIT, true);
      }
    }
    return shell.ended(0);
  }

  private ControlFlow seq(List<String> rest) {
    if (!String.join(" ", rest).matches("([0-9]{1,5} )?[0-9]{1,5}")
        || rest.getFirst().contains(" ")) {
      ToolOptions.require(!shell.isOnMachine(), "seq without one or two numbers from 0 to 99999");
      return ControlFlow.UNKNOWN;
    }
    int first = rest.size() == 2 ? Integer.parseInt(rest.getFirst()) : 1;
    return print(
        IntStream.rangeClosed(first, Integer.parseInt(rest.getLast()))
            .mapToObj(n -> n + "\n")
            .collect(Collectors.joining()));
  }

  private ControlFlow sleep(List<String> rest) {
    return sleepNanos(rest).map(shell.clock()::sleep).orElse(ControlFlow.UNKNOWN);
  }

  /** Starts a job. The clock has one process, so a job may only take time. */
  ControlFlow runInBackground(List<String> words) {
    boolean sleeps =
        !words.isEmpty() && DIRECTORY.matcher(words.getFirst()).replaceFirst("").equals("sleep");
    return sleeps
        ? sleepNanos(words.subList(1, words.size()))
            .map(shell.clock()::startJob)
            .orElse(ControlFlow.UNKNOWN)
        : ControlFlow.UNKNOWN;
  }

  private static Optional<Long> sleepNanos(List<String> rest) {
    BigDecimal nanos = BigDecimal.ZERO;
    for (String word : rest) {
      Matcher time = SLEEP.matcher(word);
      if (word.equals("infinity") || word.equals("inf")) {
        return Optional.of(Long.MAX_VALUE);
      }
      if (!time.matches()) {
        return Optional.empty();
      }
      nanos = nanos.add(new BigDecimal(time.group(1)).multiply(unit(time.group(2))));
    }
    return rest.isEmpty()
        ? Optional.empty()
        : Optional.of(nanos.min(BigDecimal.valueOf(Long.MAX_VALUE)).longValue());
  }

  /** Sets the SIGTERM handler. Handlers of other signals never run. */
  private ControlFlow trap(List<String> rest) {
    if (rest.size() < 2
        || rest.subList(1, rest.size()).stream().anyMatch(END_OF_SCRIPT::contains)) {
      return ControlFlow.UNKNOWN;
    }
    if (rest.subList(1, rest.size()).stream().anyMatch(SIGTERM::contains)) {
      String action = rest.getFirst();
      shell.trap().set(action.equals("-") ? "" : action);
    }
    return shell.ended(0);
  }

  private static BigDecimal unit(String letter) {
    long seconds =
        switch (letter) {
          case "m" -> 60;
          case "h" -> 3_600;
          case "d" -> 86_400;
          default -> 1;
        };
    return BigDecimal.valueOf(seconds * 1_000_000_000L);
  }

  /** If all values are known, a malformed test fails, as when a variable in it is empty. */
  private ControlFlow test(List<String> words) {
    Optional<String> error =
        ConditionalExpression.error(words).filter(message -> shell.assuming().isCertain());
    if (error.isPresent()) {
      shell.printError(shell.name() + ": " + error.get() + "\n");
      return shell.ended(Shell.USAGE_ERROR);
    }
    return shell.ended(ConditionalExpression.holds(words, shell.tree()) ? 0 : 1);
  }

  private ControlFlow bracket(List<String> rest) {
    if (rest.isEmpty() || !rest.getLast().equals("]")) {
      return ControlFlow.UNKNOWN;
    }
    return test(rest.subList(0, rest.size() - 1));
  }
}
