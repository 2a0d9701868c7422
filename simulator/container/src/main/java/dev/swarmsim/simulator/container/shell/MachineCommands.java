package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.container.tool.NetworkTools;
import dev.swarmsim.simulator.container.tool.TextFilters;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.text.Suggestions;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a command on a machine: an alias, a command of bash itself, a program or a script. */
final class MachineCommands {
  private static final int NOT_EXECUTABLE = 126;
  private static final int NOT_FOUND = 127;
  private static final Pattern DIRECTORY = Pattern.compile("^(/usr(/local)?)?/s?bin/(?=\\w)");
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");

  /** Programs that are not simulated, and whose names are near those of others. */
  private static final Pattern COMMON_PROGRAMS =
      Pattern.compile(
          "cmp|dd|df|du|find|git|gzip|helm|ip|ln|man|nl|od|paste|ps|rev|ss|stat|tac|top|tree|zsh");

  /** The commands that are the same as in a container. */
  private static final Set<String> SHARED =
      Set.of(
          ":",
          "[",
          "env",
          "false",
          "printenv",
          "printf",
          "pwd",
          "read",
          "seq",
          "sleep",
          "test",
          "true",
          "whoami");

  /** The commands of bash that change its own state or control flow. */
  private static final Map<String, BiFunction<MachineCommands, List<String>, ControlFlow>> OWN =
      Map.ofEntries(
          Map.entry(".", MachineCommands::source),
          Map.entry("alias", MachineCommands::alias),
          Map.entry("bash", MachineCommands::bash),
          Map.entry(
              "break",
              (commands, words) -> words.isEmpty() ? ControlFlow.BREAK : ControlFlow.UNKNOWN),
          Map.entry("cd", MachineCommands::changeDirectory),
          Map.entry("command", MachineCommands::command),
          Map.entry(
              "continue",
              (commands, words) -> words.isEmpty() ? ControlFlow.CONTINUE : ControlFlow.UNKNOWN),
          Map.entry("eval", (commands, words) -> commands.evaluate(String.join(" ", words))),
          Map.entry("exit", MachineCommands::exit),
          Map.entry("export", MachineCommands::export),
          Map.entry("help", MachineCommands::help),
          Map.entry("set", MachineCommands::set),
          Map.entry("sh", MachineCommands::bash),
          Map.entry("source", MachineCommands::source),
          Map.entry("unalias", (commands, words) -> commands.remove(words, ShellState::unalias)),
          Map.entry("unset", (commands, words) -> commands.remove(words, ShellState::unset)),
          Map.entry("which", MachineCommands::which));

  /** Every bash has these, so that "command not found" would be false. */
  private static final Set<String> MISSING =
      Set.of(
          "[[",
          "bg",
          "case",
          "complete",
          "declare",
          "exec",
          "fg",
          "function",
          "getopts",
          "jobs",
          "let",
          "local",
          "mapfile",
          "popd",
          "pushd",
          "readonly",
          "return",
          "select",
          "shift",
          "shopt",
          "time",
          "trap",
          "type",
          "ulimit",
          "umask",
          "wait");

  private final Shell shell;
  private final ShellLine line;
  private final Builtins builtins;

  /** The aliases whose text is running. They are not expanded again. */
  private final Set<String> expanding = new HashSet<>();

  MachineCommands(Shell shell, ShellLine line, Builtins builtins) {
    this.shell = shell;
    this.line = line;
    this.builtins = builtins;
  }

  /** Runs a command whose name was written without quotes, and so may be an alias. */
  ControlFlow runTyped(List<String> words) {
    String name = words.getFirst();
    String alias = shell.scope().state().aliases().get(name);
    if (alias == null || !expanding.add(name)) {
      return run(words);
    }
    String text =
        words.stream()
            .skip(1)
            .map(word -> " " + DockerCommandLine.quote(word))
            .collect(Collectors.joining("", alias, ""));
    return shell
        .continuation()
        .then(
            shell.guarded(() -> evaluate(text)),
            flow -> {
              expanding.remove(name);
              return flow;
            });
  }

  ControlFlow run(List<String> typed) {
    var words = new ArrayList<>(typed);
    words.set(0, DIRECTORY.matcher(typed.getFirst()).replaceFirst(""));
    Optional<String> obstacle = line.machine().obstacle(words);
    if (obstacle.isPresent()) {
      return line.refuse(obstacle.get());
    } else if (shell.scope().has(ShellScope.Option.XTRACE)) {
      shell.printError(
          typed.stream()
              .map(DockerCommandLine::quote)
              .collect(Collectors.joining(" ", "+ ", "\n")));
    }
    return shell
        .continuation()
        .then(
            shell.continuation().ifNext(line.pace(), () -> dispatch(words)),
            flow ->
                flow == ControlFlow.UNKNOWN
                    ? line.refuse("\"" + String.join(" ", words) + "\" is not supported")
                    : flow);
  }

  private ControlFlow dispatch(List<String> words) {
    String name = words.getFirst();
    List<String> rest = words.subList(1, words.size());
    Optional<MachineProgram> program = line.machine().program(words);
    if (program.isPresent()) {
      return ProgramCall.run(program.get(), shell, line, words);
    } else if (OWN.containsKey(name)) {
      return OWN.get(name).apply(this, rest);
    } else if (name.equals("sort") && !locale().matches("C(\\..*)?|POSIX|")) {
      return line.refuse("sort: the locale " + locale() + " is not supported; use C.UTF-8");
    } else if (SHARED.contains(name) || ToolCommands.has(name)) {
      return builtins.run(words);
    } else if (MISSING.contains(name)) {
      return line.refuse(name + " is not supported" + (name.equals("[[") ? "; use [ … ]" : ""));
    } else if (name.contains("/")) {
      return script(name, rest, List.of());
    }
    // A real machine may have the program, so the rest of the line would run with a wrong result.
    Optional<String> typo =
        COMMON_PROGRAMS.matcher(name).matches()
            ? Optional.empty()
            : Suggestions.nearest(name, names()).map(meant -> "did you mean " + meant + "?");
    String advice =
        line.machine()
            .advice(words)
            .or(() -> typo)
            .orElse("it is not simulated; help lists the commands");
    return line.refuse(name + ": command not found; " + advice, NOT_FOUND);
  }

  private String locale() {
    return Stream.of("LC_ALL", "LC_COLLATE", "LANG")
        .map(name -> shell.scope().environment().getOrDefault(name, ""))
        .filter(value -> !value.isEmpty())
        .findFirst()
        .orElse("");
  }

  private Set<String> names() {
    var names = new TreeSet<>(line.machine().programs());
    List.of(SHARED, OWN.keySet(), TextFilters.names(), NetworkTools.names()).forEach(names::addAll);
    return names;
  }

  private ControlFlow help(List<String> words) {
    shell.print(
        "This shell understands pipes, variables, $(…), redirection, here-documents, if, for and"
            + " while.\n"
            + "Its commands:");
    int column = Integer.MAX_VALUE / 2;
    for (String name : names()) {
      column += name.length() + 1;
      shell.print(column > 78 ? "\n  " + name : " " + name);
      column = column > 78 ? name.length() + 2 : column;
    }
    shell.print("\n" + line.machine().help());
    return shell.ended(0);
  }

  private ControlFlow which(List<String> words) {
    words.stream()
        .filter(names()::contains)
        .forEach(name -> shell.print("/usr/bin/" + name + "\n"));
    return shell.ended(!words.isEmpty() && names().containsAll(words) ? 0 : 1);
  }

  private ControlFlow command(List<String> words) {
    if (words.isEmpty() || words.getFirst().startsWith("-")) {
      return words.size() == 2 && words.getFirst().equals("-v")
          ? which(words.subList(1, 2))
          : ControlFlow.UNKNOWN;
    }
    return shell.run(Script.ofWords(words));
  }

  private ControlFlow evaluate(String text) {
    shell.ended(0);
    return shell.run(ShellLine.read(shell.work().counted(text)));
  }

  private ControlFlow source(List<String> words) {
    return words.size() == 1 ? evaluate(shell.tree().input(words.getFirst())) : ControlFlow.UNKNOWN;
  }

  private ControlFlow bash(List<String> words) {
    int count = 0;
    while (count < words.size()
        && (words.get(count).startsWith("-")
            || (count > 0 && words.get(count - 1).matches("-\\w*o")))) {
      count++;
    }
    List<String> rest = words.subList(count, words.size());
    boolean inline = words.subList(0, count).stream().anyMatch(word -> word.matches("-\\w*c\\w*"));
    List<String> options =
        words.subList(0, count).stream()
            .map(word -> word.startsWith("-") ? word.replace("c", "") : word)
            .toList();
    if (rest.isEmpty()) {
      return shell.stdin().all(text -> child(text, List.of("bash"), options));
    }
    return inline
        ? child(
            rest.getFirst(),
            rest.size() > 1 ? rest.subList(1, rest.size()) : List.of("bash"),
            options)
        : script(rest.getFirst(), rest.subList(1, rest.size()), options);
  }

  private ControlFlow script(String path, List<String> arguments, List<String> options) {
    Optional<String> text = shell.tree().text(path);
    if (text.isEmpty()) {
      boolean directory = shell.tree().isDirectory(path);
      shell.printError(
          "bash: %s: %s\n"
              .formatted(path, directory ? "Is a directory" : "No such file or directory"));
      return shell.ended(directory ? NOT_EXECUTABLE : NOT_FOUND);
    }
    String first = text.get().lines().findFirst().orElse("").strip();
    if (first.startsWith("#!") && !first.matches("#! ?(/usr)?/bin/(env +)?(ba)?sh( +-\\w+)?")) {
      return line.refuse(path + ": " + first + " is not supported");
    }
    var all = new ArrayList<>(options);
    if (first.matches("#!.* -\\w+")) {
      all.add(first.substring(first.lastIndexOf('-')));
    }
    return child(text.get(), Stream.concat(Stream.of(path), arguments.stream()).toList(), all);
  }

  /** Runs a text in a new shell, with the parameters from {@code $0} on. */
  private ControlFlow child(String text, List<String> parameters, List<String> options) {
    return shell
        .scope()
        .child(
            parameters.getFirst(),
            parameters.subList(1, parameters.size()),
            () ->
                shell.guarded(
                    () -> shell.continuation().ifNext(options(options), () -> evaluate(text))));
  }

  private ControlFlow set(List<String> words) {
    return words.isEmpty() ? ControlFlow.UNKNOWN : options(words);
  }

  private ControlFlow options(List<String> words) {
    for (var rest = new ArrayDeque<>(words); !rest.isEmpty(); ) {
      String word = rest.remove();
      if (!word.matches("[-+][eux]*o?")) {
        return ControlFlow.UNKNOWN;
      }
      for (char letter : word.substring(1).toCharArray()) {
        String name =
            letter == 'o'
                ? String.valueOf(rest.poll())
                : List.of("errexit", "nounset", "xtrace").get("eux".indexOf(letter));
        if (!name.matches("errexit|nounset|pipefail|xtrace")) {
          return ControlFlow.UNKNOWN;
        }
        shell
            .scope()
            .set(ShellScope.Option.valueOf(name.toUpperCase(Locale.ROOT)), word.startsWith("-"));
      }
    }
    return shell.ended(0);
  }

  private ControlFlow exit(List<String> words) {
    ControlFlow flow = builtins.run(Stream.concat(Stream.of("exit"), words.stream()).toList());
    Optional<ShellMachine> outer =
        line.isInteractive() ? line.machine().logOut() : Optional.empty();
    outer.ifPresent(machine -> line.moveTo(machine, machine.login()));
    return outer.isPresent() ? ControlFlow.NEXT : flow;
  }

  private ControlFlow changeDirectory(List<String> words) {
    boolean back = words.equals(List.of("-"));
    String path =
        words.isEmpty() || back
            ? shell.scope().variable(back ? "OLDPWD" : "HOME").orElse(".")
            : words.getFirst();
    if (words.size() > 1) {
      throw new FileAccessException("bash: cd: too many arguments");
    } else if (!shell.tree().isDirectory(path)) {
      throw new FileAccessException(
          "bash: cd: %s: %s"
              .formatted(
                  path,
                  shell.tree().isFile(path) ? "Not a directory" : "No such file or directory"));
    }
    shell.scope().set("OLDPWD", shell.tree().directory());
    shell.tree().changeDirectory(path);
    shell.print(back ? shell.tree().directory() + "\n" : "");
    return shell.ended(0);
  }

  private ControlFlow export(List<String> words) {
    if (words.isEmpty() || words.getFirst().startsWith("-")) {
      return ControlFlow.UNKNOWN;
    }
    for (String word : words) {
      if (!NAME.matcher(word.split("=", 2)[0]).matches()) {
        throw new FileAccessException("bash: export: `" + word + "': not a valid identifier");
      }
      builtins.run(List.of("export", word));
    }
    return ControlFlow.NEXT;
  }

  private ControlFlow alias(List<String> words) {
    ShellState state = shell.scope().state();
    for (String word : words.isEmpty() ? List.copyOf(state.aliases().keySet()) : words) {
      String[] parts = word.split("=", 2);
      if (parts.length == 2) {
        state.alias(parts[0], parts[1]);
      } else if (state.aliases().containsKey(word)) {
        shell.print(
            "alias %s='%s'\n".formatted(word, state.aliases().get(word).replace("'", "'\\''")));
      } else {
        throw new FileAccessException("bash: alias: " + word + ": not found");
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
}
