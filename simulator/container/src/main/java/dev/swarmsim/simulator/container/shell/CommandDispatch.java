package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.container.tool.NetworkTools;
import dev.swarmsim.simulator.container.tool.RealOptions;
import dev.swarmsim.simulator.container.tool.Toolset;
import dev.swarmsim.simulator.container.tool.UnsupportedArgumentsException;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds and runs a command: an alias, one of {@link Builtins}, a program, or a script file.
 * Machines and containers differ only in the programs that a machine adds.
 */
final class CommandDispatch {
  static final int NOT_FOUND = 127;

  private static final Pattern DIRECTORY = Pattern.compile("^(/usr(/local)?)?/s?bin/(?=\\w)");

  /** Real programs whose names are close to simulated ones, and must not be taken for typos. */
  private static final Pattern COMMON_PROGRAMS =
      Pattern.compile(
          "cmp|dd|df|du|git|gzip|helm|ln|man|nl|od|paste|ps|rev|ss|stat|tac|top|tree|zsh");

  /** The programs that only BusyBox has, or that it does not have. */
  private static final Set<String> NOT_EVERYWHERE = Set.of("ash", "bash", "envsubst");

  /** The programs that a shell runs without searching its PATH. */
  private static final Set<String> ALSO_BUILT_IN =
      Set.of("[", "echo", "false", "printf", "pwd", "test", "true");

  /** Unsimulated commands that a real shell has, so "not found" would be wrong. */
  private static final Set<String> MISSING =
      Set.of(
          "[[",
          "bg",
          "case",
          "complete",
          "declare",
          "fg",
          "function",
          "getopts",
          "hash",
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
          "type",
          "ulimit",
          "umask");

  private final Shell shell;
  private final Builtins builtins;
  private final ToolCommands tools;

  /** The aliases whose text is running. They are not expanded again. */
  private final Set<String> expanding = new HashSet<>();

  CommandDispatch(Shell shell) {
    this.shell = shell;
    this.builtins = new Builtins(shell);
    this.tools = new ToolCommands(shell);
  }

  private static String nameOf(String word) {
    return word.startsWith("/") ? DIRECTORY.matcher(word).replaceFirst("") : word;
  }

  static boolean isBuiltin(String word) {
    return Builtins.OF_THE_SHELL.containsKey(word);
  }

  static boolean isProgram(String word, Map<String, MachineProgram> utilities) {
    String name = nameOf(word);
    return Builtins.PROGRAMS.containsKey(name)
        || utilities.containsKey(name)
        || NetworkTools.has(name);
  }

  /** Returns whether a command is simulated, at least with some arguments. */
  boolean has(String word) {
    return isBuiltin(word) || isProgram(word, shell.context().system().programs());
  }

  /** Returns the names of all commands. */
  Set<String> names() {
    var names = new TreeSet<>(shell.context().system().programs().keySet());
    shell.line().ifPresent(line -> names.addAll(line.machine().programs()));
    List.of(Builtins.OF_THE_SHELL.keySet(), Builtins.PROGRAMS.keySet(), NetworkTools.names())
        .forEach(names::addAll);
    return names;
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
            shell.guarded(() -> builtins.scripts().evaluate(text)),
            flow -> {
              expanding.remove(name);
              return flow;
            });
  }

  /** Runs a command whose words are expanded. */
  ControlFlow run(List<String> typed) {
    var words = new ArrayList<>(typed);
    words.set(0, nameOf(typed.getFirst()));
    Optional<String> obstacle = shell.line().flatMap(line -> line.machine().obstacle(words));
    if (obstacle.isPresent()) {
      return shell.reject(obstacle.get());
    } else if (shell.scope().has(ShellScope.Option.XTRACE)) {
      shell.printError(
          typed.stream()
              .map(DockerCommandLine::quote)
              .collect(Collectors.joining(" ", "+ ", "\n")));
    }
    ControlFlow paced = shell.line().map(ShellLine::pace).orElse(ControlFlow.NEXT);
    // Handle an unknown command after a suspension too, so that a resumed script behaves like one
    // that is evaluated again from its start.
    return shell
        .continuation()
        .then(
            shell.continuation().ifNext(paced, () -> dispatch(typed.getFirst(), words)),
            flow -> flow == ControlFlow.UNKNOWN ? unknown(typed) : flow);
  }

  ControlFlow runInBackground(List<String> words) {
    return !words.isEmpty() && nameOf(words.getFirst()).equals("sleep")
        ? builtins.sleepInBackground(words.subList(1, words.size()))
        : ControlFlow.UNKNOWN;
  }

  private ControlFlow dispatch(String path, List<String> words) {
    String name = words.getFirst();
    List<String> rest = words.subList(1, words.size());
    Optional<MachineProgram> program =
        shell
            .line()
            .flatMap(line -> line.machine().program(words))
            .or(() -> Optional.ofNullable(shell.context().system().programs().get(name)));
    Builtins.Command builtin =
        Builtins.OF_THE_SHELL.getOrDefault(name, Builtins.PROGRAMS.get(name));
    if ((program.isPresent() || has(name))
        && !isBuiltin(name)
        && !(path.equals(name) && ALSO_BUILT_IN.contains(name))) {
      FileTree.Presence presence = presenceOf(path, name);
      if (presence == FileTree.Presence.ABSENT) {
        return notFound(path);
      } else if (presence == FileTree.Presence.UNKNOWN) {
        return lacks("it is not known in which directory the real system has " + name);
      }
    }
    if ((NOT_EVERYWHERE.contains(name) && shell.assuming().isMissing(path))
        || (name.equals("source") && shell.isDash())) {
      return notFound(path);
    } else if (name.equals("cat")
        && String.join("", rest).matches("-?")
        && shell.line().isEmpty()) {
      // Unlike the utility, this passes each line on as it arrives.
      return shell.stdin().copy();
    } else if (program.isPresent()) {
      return ProgramCall.run(program.get(), shell, words);
    } else if (builtin != null) {
      return builtin.run(builtins, rest);
    } else if (NetworkTools.has(name)) {
      return tools.run(name, rest);
    } else if (MISSING.contains(name)) {
      return lacks(name + " is not supported" + (name.equals("[[") ? "; use [ … ]" : ""));
    }
    Optional<String> file =
        builtins.scripts().find(path).filter(found -> !shell.tree().isOnlyListed(found));
    if (file.isPresent()) {
      return builtins.scripts().execute(file.get(), rest);
    } else if (shell.assuming().isMissing(path)) {
      return notFound(path);
    }
    return shell.isTyped() ? shell.reject(notSimulated(words), NOT_FOUND) : ControlFlow.UNKNOWN;
  }

  /** Returns whether the real system would find a simulated program by its path or in PATH. */
  private FileTree.Presence presenceOf(String path, String name) {
    boolean ofSystem = !name.matches("(docker|kube|etcd|crictl).*");
    if (!path.equals(name)) {
      // Only the clients and the tools of a cluster are installed by hand.
      if (path.startsWith("/usr/local/") && ofSystem) {
        return shell.isOnMachine() || shell.tree().lookUp(path) == FileTree.Presence.ABSENT
            ? FileTree.Presence.ABSENT
            : FileTree.Presence.UNKNOWN;
      }
      return FileTree.Presence.PRESENT;
    }
    String search = shell.scope().variable("PATH").orElse(":/bin:/usr/bin");
    List<String> directories = List.of(search.replaceAll("/(:|$)", "$1").split(":", -1));
    if (HiddenValues.isHidden(search)
        || directories.containsAll(List.of("/bin", "/usr/bin"))
        || (directories.contains("/usr/bin") && shell.toolset() == Toolset.GNU)) {
      return FileTree.Presence.PRESENT;
    }
    return directories.stream()
                .anyMatch(directory -> DIRECTORY.matcher(directory + "/a").lookingAt())
            || !shell.assuming().isCertain()
        ? FileTree.Presence.UNKNOWN
        : FileTree.Presence.ABSENT;
  }

  private ControlFlow notFound(String name) {
    String ofBash = name.contains("/") ? FileAccessException.NO_SUCH_FILE : "command not found";
    shell.printError(
        "%s: %s: %s\n".formatted(shell.name(), name, shell.isBash() ? ofBash : "not found"));
    return shell.ended(NOT_FOUND);
  }

  /** Returns the sentence for a program that the real machine or image may have. */
  private String notSimulated(List<String> words) {
    String name = words.getFirst();
    if (!shell.isOnMachine()) {
      return "the image may have the program " + name + ", but it is not simulated";
    }
    Optional<String> typo =
        COMMON_PROGRAMS.matcher(name).matches()
            ? Optional.empty()
            : Suggestions.nearest(name, names()).map(meant -> "did you mean " + meant + "?");
    String advice =
        shell
            .line()
            .orElseThrow()
            .machine()
            .advice(words)
            .or(() -> typo)
            .orElse("it is not simulated; help lists the commands");
    return name + ": command not found; " + advice;
  }

  /** Ends the current command at something that is not simulated. */
  ControlFlow lacks(String why) {
    return shell.isTyped() ? shell.reject(why) : ControlFlow.UNKNOWN;
  }

  /**
   * Rejects a program's arguments: with the real error if the real program rejects them too, and
   * otherwise as not simulated.
   */
  ControlFlow unsupported(String name, IllegalArgumentException failure) {
    Optional<RealOptions.Rejection> real =
        failure instanceof UnsupportedArgumentsException arguments
            ? arguments
                .option()
                .flatMap(option -> RealOptions.rejection(name, shell.toolset(), option))
            : Optional.empty();
    if (real.isEmpty()) {
      return lacks(name + ": " + failure.getMessage());
    }
    shell.printError(name + ": " + real.get().message() + "\n" + usage(name));
    return shell.ended(real.get().exitCode());
  }

  /** Returns the line that follows an error in the arguments. BusyBox has its whole help there. */
  String usage(String name) {
    if (name.equals("curl")) {
      return "curl: try 'curl --help' or 'curl --manual' for more information\n";
    }
    return (shell.toolset() == Toolset.GNU
            ? "Try '%s --help' for more information.\n"
            : "Usage: %s [OPTIONS] ...\n")
        .formatted(name);
  }

  /** The role of the process decides what follows a command that could not be run. */
  private ControlFlow unknown(List<String> words) {
    if (shell.isTyped()) {
      String command = String.join(" ", words);
      return shell.reject(
          "\"%s\" is not supported%s"
              .formatted(
                  command.strip(),
                  command.endsWith("\r") ? "; the script has the line ends of Windows" : ""));
    }
    return shell.assume(words.getFirst()) ? shell.ended(0) : shell.assuming().unknown(words);
  }
}
