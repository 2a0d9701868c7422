package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.tool.Toolset;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The commands that need the shell's own state, control flow or clock. */
final class Builtins {
  /** A command, which gets the words after its name. */
  interface Command {
    ControlFlow run(Builtins builtins, List<String> words);
  }

  /** The commands that are no executables. */
  static final Map<String, Command> OF_THE_SHELL =
      Map.ofEntries(
          Map.entry(".", (own, words) -> own.scripts.source(words)),
          Map.entry(":", (own, _) -> own.shell.ended(0)),
          Map.entry("alias", Builtins::alias),
          Map.entry(
              "break", (_, words) -> words.isEmpty() ? ControlFlow.BREAK : ControlFlow.UNKNOWN),
          Map.entry("cd", Builtins::changeDirectory),
          Map.entry("command", Builtins::command),
          Map.entry(
              "continue",
              (_, words) -> words.isEmpty() ? ControlFlow.CONTINUE : ControlFlow.UNKNOWN),
          Map.entry("eval", (own, words) -> own.scripts.evaluate(String.join(" ", words))),
          Map.entry("exec", Builtins::exec),
          Map.entry("exit", Builtins::exit),
          Map.entry("export", Builtins::export),
          Map.entry("help", Builtins::help),
          Map.entry("read", (own, words) -> ReadCommand.run(own.shell, words)),
          Map.entry(
              "set",
              (own, words) ->
                  words.isEmpty() || words.contains("--")
                      ? ControlFlow.UNKNOWN
                      : own.scripts.options(words)),
          Map.entry("source", (own, words) -> own.scripts.source(words)),
          Map.entry("trap", Builtins::trap),
          Map.entry("unalias", (own, words) -> own.remove(words, ShellState::unalias)),
          Map.entry("unset", (own, words) -> own.remove(words, ShellState::unset)),
          Map.entry("wait", (own, words) -> own.shell.clock().awaitJobs(words)));

  /** The commands that can also run without a shell. */
  static final Map<String, Command> PROGRAMS =
      Map.ofEntries(
          Map.entry("[", Builtins::bracket),
          Map.entry("ash", (own, words) -> own.scripts.sh("ash", words)),
          Map.entry("bash", (own, words) -> own.scripts.sh("bash", words)),
          Map.entry("false", (own, _) -> own.shell.ended(1)),
          Map.entry("sh", (own, words) -> own.scripts.sh("sh", words)),
          Map.entry("sleep", Builtins::sleep),
          Map.entry("test", (own, words) -> own.test("test", words)),
          Map.entry("true", (own, _) -> own.shell.ended(0)),
          Map.entry("which", Builtins::which));

  private static final Pattern SLEEP =
      Pattern.compile("([0-9]{1,9}(?:\\.[0-9]{1,9})?|\\.[0-9]{1,9})([smhd]?)");
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
  private static final List<String> SIGTERM = List.of("TERM", "SIGTERM", "15");
  private static final List<String> END_OF_SCRIPT = List.of("EXIT", "0");

  private final Shell shell;
  private final ScriptFiles scripts;

  Builtins(Shell shell) {
    this.shell = shell;
    this.scripts = new ScriptFiles(shell);
  }

  ScriptFiles scripts() {
    return scripts;
  }

  // ---- State

  private ControlFlow changeDirectory(List<String> words) {
    boolean back = words.equals(List.of("-"));
    String path =
        words.isEmpty() || back
            ? shell.scope().variable(back ? "OLDPWD" : "HOME").orElse(".")
            : words.getFirst();
    if (path.startsWith("-")) {
      return ControlFlow.UNKNOWN;
    } else if (words.size() > 1 && shell.isBash()) {
      throw new FileAccessException("bash: cd: too many arguments");
    }
    try {
      shell.tree().requireDirectory(path);
    } catch (FileAccessException denied) {
      shell.printError(
          (shell.isBash() ? "bash: cd: %s: %s\n" : "sh: cd: can't cd to %s: %s\n")
              .formatted(path, denied.reason()));
      return shell.ended(shell.isBash() ? 1 : Shell.USAGE_ERROR);
    }
    shell.scope().set("OLDPWD", shell.tree().directory());
    shell.scope().state().directory(shell.tree().resolve(path));
    shell.print(back ? shell.tree().directory() + "\n" : "");
    return shell.ended(0);
  }

  private ControlFlow export(List<String> words) {
    for (String word : words) {
      String[] parts = word.split("=", 2);
      if (!NAME.matcher(parts[0]).matches()) {
        if (!shell.isBash() || word.startsWith("-")) {
          return ControlFlow.UNKNOWN;
        }
        throw new FileAccessException("bash: export: `" + word + "': not a valid identifier");
      } else if (parts.length == 2) {
        shell.scope().set(parts[0], parts[1]);
      }
      shell.scope().state().export(parts[0]);
    }
    return words.isEmpty() ? ControlFlow.UNKNOWN : shell.ended(0);
  }

  private ControlFlow alias(List<String> words) {
    if (shell.line().isEmpty()) {
      return ControlFlow.UNKNOWN;
    }
    ShellState state = shell.scope().state();
    for (String word : words.isEmpty() ? List.copyOf(state.aliases().keySet()) : words) {
      String[] parts = word.split("=", 2);
      if (parts.length == 2) {
        state.alias(parts[0], parts[1]);
      } else if (state.aliases().containsKey(word)) {
        shell.print(
            "alias %s='%s'\n".formatted(word, state.aliases().get(word).replace("'", "'\\''")));
      } else {
        throw new FileAccessException("alias: " + word, "not found");
      }
    }
    return shell.ended(0);
  }

  private ControlFlow remove(List<String> names, BiConsumer<ShellState, String> removal) {
    if (names.stream().anyMatch(name -> name.startsWith("-"))) {
      return ControlFlow.UNKNOWN;
    }
    names.forEach(name -> removal.accept(shell.scope().state(), name));
    return shell.ended(0);
  }

  // ---- Other commands

  private ControlFlow help(List<String> words) {
    if (shell.line().isEmpty()) {
      return ControlFlow.UNKNOWN;
    }
    shell.print(
        "This shell understands pipes, variables, $(…), redirection, here-documents, if, for and"
            + " while.\n"
            + "Its commands:");
    int column = Integer.MAX_VALUE / 2;
    for (String name : shell.commands().names()) {
      column += name.length() + 1;
      shell.print(column > 78 ? "\n  " + name : " " + name);
      column = column > 78 ? name.length() + 2 : column;
    }
    shell.print("\n" + shell.line().get().machine().help());
    return shell.ended(0);
  }

  private ControlFlow which(List<String> words) {
    int status = words.isEmpty() ? 1 : 0;
    for (String name : words) {
      Optional<String> path =
          shell.isOnMachine()
              ? Optional.of("/usr/bin/" + name).filter(_ -> shell.commands().names().contains(name))
              : scripts.find(name);
      if (name.startsWith("-")
          || (path.isEmpty() && !shell.isOnMachine() && !shell.assuming().isMissing(name))) {
        return shell.commands().lacks("it is not known whether and where the image has " + name);
      }
      path.ifPresent(found -> shell.print(found + "\n"));
      status = path.isEmpty() ? 1 : status;
    }
    return shell.ended(status);
  }

  private ControlFlow command(List<String> words) {
    if (words.isEmpty() || words.getFirst().startsWith("-")) {
      return words.size() == 2 && words.getFirst().equals("-v")
          ? which(words.subList(1, 2))
          : ControlFlow.UNKNOWN;
    }
    return shell.commands().run(words);
  }

  /** In the terminal itself, it would end the user's shell. */
  private ControlFlow exec(List<String> words) {
    if (shell.line().filter(line -> line.isInteractive() || words.isEmpty()).isPresent()) {
      return shell.reject("exec is not supported");
    } else if (words.isEmpty()) {
      return shell.outputs().isRedirected() && shell.isTyped()
          ? ControlFlow.UNKNOWN
          : shell.ended(0);
    }
    // If the program is unknown, so is the whole rest of the script.
    boolean known =
        shell.commands().has(words.getFirst())
            || scripts
                .find(words.getFirst())
                .filter(found -> !shell.tree().isOnlyListed(found))
                .isPresent();
    return shell
        .continuation()
        .then(
            known
                ? shell.commands().run(words)
                : shell.assuming().observed(() -> shell.commands().run(words)),
            flow -> flow == ControlFlow.NEXT ? ControlFlow.EXIT : flow);
  }

  private ControlFlow exit(List<String> words) {
    if (words.size() > 1 || !words.stream().allMatch(word -> word.matches("[0-9]{1,9}"))) {
      return ControlFlow.UNKNOWN;
    }
    words.forEach(word -> shell.ended(Integer.parseInt(word)));
    return shell
        .line()
        .filter(ShellLine::isInteractive)
        .map(ShellLine::logOut)
        .orElse(ControlFlow.EXIT);
  }

  // ---- Time

  private ControlFlow sleep(List<String> words) {
    shell.clock().runs(("sleep " + String.join(" ", words)).strip());
    Optional<Long> nanos = sleepNanos(words);
    if (nanos.isPresent()) {
      return shell.clock().sleep(nanos.get());
    } else if (!shell.assuming().isCertain() || !String.join(" ", words).matches("([a-hj-z]+)?")) {
      return ControlFlow.UNKNOWN;
    }
    boolean gnu = shell.toolset() == Toolset.GNU;
    String error = gnu ? "sleep: invalid time interval ‘%s’\n" : "sleep: invalid number '%s'\n";
    shell.printError(
        words.isEmpty()
            ? (gnu ? "sleep: missing operand\n" : "")
            : error.formatted(words.getFirst()));
    shell.printError(gnu || words.isEmpty() ? shell.commands().usage("sleep") : "");
    return shell.ended(1);
  }

  /** Starts a job. The clock has one process, so a job may only take time. */
  ControlFlow sleepInBackground(List<String> words) {
    return sleepNanos(words).map(shell.clock()::startJob).orElse(ControlFlow.UNKNOWN);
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

  /** Sets the SIGTERM handler. Handlers of other signals never run. */
  private ControlFlow trap(List<String> rest) {
    if (shell.line().isPresent()
        || rest.size() < 2
        || rest.subList(1, rest.size()).stream().anyMatch(END_OF_SCRIPT::contains)) {
      return ControlFlow.UNKNOWN;
    }
    if (rest.subList(1, rest.size()).stream().anyMatch(SIGTERM::contains)) {
      String action = rest.getFirst();
      shell.trap().set(action.equals("-") ? "" : action);
    }
    return shell.ended(0);
  }

  // ---- Conditions

  /** If all values are known, a malformed test fails, as when a variable in it is empty. */
  private ControlFlow test(String name, List<String> words) {
    Optional<String> error =
        ConditionalExpression.error(words, shell.isBash())
            .filter(_ -> shell.isTyped() || shell.assuming().isCertain());
    if (shell.isDash() && words.size() == 3 && words.get(1).equals("==")) {
      shell.printError("sh: 1: %s: %s: unexpected operator\n".formatted(name, words.getFirst()));
      return shell.ended(Shell.USAGE_ERROR);
    } else if (error.isPresent()) {
      shell.printError((shell.isBash() ? "bash: " + name : "sh") + ": " + error.get() + "\n");
      return shell.ended(Shell.USAGE_ERROR);
    }
    return shell.ended(ConditionalExpression.holds(words, shell.tree()) ? 0 : 1);
  }

  private ControlFlow bracket(List<String> words) {
    if (words.isEmpty() || !words.getLast().equals("]")) {
      return ControlFlow.UNKNOWN;
    }
    return test("[", words.subList(0, words.size() - 1));
  }
}
