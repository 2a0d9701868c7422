package dev.swarmsim.simulator.container.shell;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.container.tool.Toolset;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs scripts: those of {@code sh} and {@code bash}, of {@code source}, and executable files. */
final class ScriptFiles {
  private static final int NOT_EXECUTABLE = 126;
  private static final Pattern SHEBANG =
      Pattern.compile("#! ?(?:/usr)?/bin/(?:env +)?((?:ba|a|da)?sh)(?: +(-\\w+))?");

  private final Shell shell;

  ScriptFiles(Shell shell) {
    this.shell = shell;
  }

  /** Runs a text in this shell. */
  ControlFlow evaluate(String text) {
    shell.ended(0);
    return shell.run(ShellLine.read(shell.work().counted(text)));
  }

  ControlFlow source(List<String> words) {
    if (words.size() != 1 || shell.tree().lookUp(words.getFirst()) == FileTree.Presence.UNKNOWN) {
      return ControlFlow.UNKNOWN;
    }
    String path = words.getFirst();
    if (shell.isBash() || shell.tree().exists(path)) {
      return evaluate(shell.tree().read(path));
    }
    shell.printError(
        "sh: .: can't open '%s': %s\n".formatted(path, FileAccessException.NO_SUCH_FILE));
    shell.ended(Shell.USAGE_ERROR);
    return ControlFlow.EXIT;
  }

  /** Runs a new shell: on its input, with {@code -c}, or on a file. */
  ControlFlow sh(String name, List<String> words) {
    int count = 0;
    while (count < words.size()
        && (words.get(count).startsWith("-")
            || (count > 0 && words.get(count - 1).matches("-\\w*o")))) {
      count++;
    }
    List<String> rest = words.subList(count, words.size());
    boolean inline = words.subList(0, count).stream().anyMatch(word -> word.matches("-\\w*c\\w*"));
    // No profile is simulated, so a login shell is like any other.
    List<String> options =
        words.subList(0, count).stream()
            .map(word -> word.startsWith("-") ? word.replaceAll("[cil]", "") : word)
            .toList();
    if (rest.isEmpty() && !inline) {
      return child(
          name,
          List.of(name),
          options,
          () ->
              shell.line().isPresent()
                  ? shell.stdin().all(this::evaluate)
                  : shell.stdin().commands());
    } else if (rest.isEmpty()) {
      return ControlFlow.UNKNOWN;
    } else if (inline) {
      List<String> parameters = rest.size() > 1 ? rest.subList(1, rest.size()) : List.of(name);
      return child(name, parameters, options, () -> evaluate(rest.getFirst()));
    }
    return script(name, rest, options);
  }

  /** Returns the file that a command names, by its path or through {@code PATH}. */
  Optional<String> find(String name) {
    if (shell.isOnMachine()) {
      return Optional.of(name).filter(path -> path.contains("/"));
    }
    Stream<String> paths =
        name.contains("/")
            ? Stream.of(name)
            : Stream.of(shell.scope().variable("PATH").orElse("").split(":", -1))
                .map(directory -> directory + "/" + name);
    return paths.filter(shell.tree()::isTaken).findFirst();
  }

  /** Runs an executable file, if it is a shell script. One that is not typed must say so. */
  ControlFlow execute(String path, List<String> arguments) {
    String first;
    try {
      first = shell.tree().read(path).split("\n", 2)[0].replaceFirst("[ \t]+$", "");
    } catch (FileAccessException denied) {
      shell.fail(denied);
      return shell.ended(shell.tree().exists(path) ? NOT_EXECUTABLE : CommandDispatch.NOT_FOUND);
    } catch (IllegalArgumentException unknown) {
      return shell.commands().lacks("the program " + path + " is not simulated");
    }
    List<String> parameters = Stream.concat(Stream.of(path), arguments.stream()).toList();
    Matcher shebang = SHEBANG.matcher(first);
    // The kernel takes a carriage return for a part of the interpreter's name.
    if (first.matches("#! ?\\S+\r")
        || (shebang.matches()
            && shebang.group(1).endsWith("ash")
            && shell.assuming().isMissing(shebang.group(1).replace("dash", "sh")))) {
      shell.printError(
          shell.isBash()
              ? "bash: " + path + ": cannot execute: required file not found\n"
              : "sh: " + path + ": not found\n");
      return shell.ended(CommandDispatch.NOT_FOUND);
    } else if (shebang.matches()) {
      return script(shebang.group(1), parameters, Stream.ofNullable(shebang.group(2)).toList());
    }
    return first.startsWith("#!")
            || !shell.isTyped()
            || !FileContent.isText(shell.tree().read(path))
        ? shell.commands().lacks(path + " is no shell script, so it is not simulated")
        : script(shell.name(), parameters, List.of());
  }

  private ControlFlow script(String name, List<String> parameters, List<String> options) {
    String path = parameters.getFirst();
    String text;
    try {
      text = shell.tree().read(path);
    } catch (FileAccessException denied) {
      boolean bash = name.equals("bash");
      String form =
          bash
              ? "bash: %s: %s\n"
              : shell.toolset() == Toolset.GNU
                  ? "sh: 0: cannot open %s: No such file\n"
                  : "sh: can't open '%s': %s\n";
      shell.printError(form.formatted(path, denied.reason()));
      return shell.ended(
          !bash
              ? Shell.USAGE_ERROR
              : shell.tree().exists(path) ? NOT_EXECUTABLE : CommandDispatch.NOT_FOUND);
    } catch (IllegalArgumentException unknown) {
      return shell.commands().lacks(name + ": " + unknown.getMessage());
    }
    return child(name, parameters, options, () -> evaluate(text));
  }

  /** Runs a script in a new shell, with the parameters from {@code $0} on. */
  private ControlFlow child(
      String name, List<String> parameters, List<String> options, Supplier<ControlFlow> script) {
    return shell
        .scope()
        .child(
            parameters.getFirst(),
            parameters.subList(1, parameters.size()),
            () -> {
              shell.scope().set(ShellScope.Option.BASH, name.equals("bash"));
              return shell.guarded(() -> shell.continuation().ifNext(options(options), script));
            });
  }

  /** Sets the options of {@code set} or {@code sh}. */
  ControlFlow options(List<String> words) {
    for (var rest = new ArrayDeque<>(words); !rest.isEmpty(); ) {
      String word = rest.remove();
      if (word.matches("[-+][eux]*\r")) {
        // The line end of Windows counts as a letter. Only bash continues after such an error.
        shell.printError(
            shell.isBash()
                ? "bash: set: -\\r: invalid option\n"
                : "sh: set: illegal option -\\r\n");
        shell.ended(Shell.USAGE_ERROR);
        return shell.isBash() ? ControlFlow.NEXT : ControlFlow.EXIT;
      } else if (!word.matches("[-+][eux]*o?|--")) {
        return ControlFlow.UNKNOWN;
      }
      for (char letter : word.replaceFirst("^[-+]+", "").toCharArray()) {
        String name =
            letter == 'o'
                ? String.valueOf(rest.poll())
                : List.of("errexit", "nounset", "xtrace").get("eux".indexOf(letter));
        // Only recent versions of dash have pipefail.
        if (!name.matches("errexit|nounset|pipefail|xtrace")
            || (name.equals("pipefail") && shell.isDash())) {
          return ControlFlow.UNKNOWN;
        }
        shell
            .scope()
            .set(ShellScope.Option.valueOf(name.toUpperCase(Locale.ROOT)), word.startsWith("-"));
      }
    }
    return shell.ended(0);
  }
}
