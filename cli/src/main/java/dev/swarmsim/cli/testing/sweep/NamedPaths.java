package dev.swarmsim.cli.testing.sweep;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The paths in a command and its scripts, for the uses that no placeholder can notice. */
final class NamedPaths {
  private static final int MAX_SCRIPT_BYTES = 256 << 10;
  private static final Pattern SEPARATORS = Pattern.compile("[\\s\"'`=,:;<>|&(){}]+");

  /** Those that the program reaches through its copy. */
  final Set<Path> relative = new TreeSet<>();

  /** Those that lead to originals, which need not exist. */
  final Set<Path> absolute = new TreeSet<>();

  private final Map<String, String> variables;
  private final Path directory;

  NamedPaths(List<String> command, Map<String, String> variables, Path directory) {
    this.variables = variables;
    this.directory = directory;
    for (String argument : command) {
      // A path may contain a separator.
      add(directory, argument.substring(argument.indexOf('=') + 1));
      addWords(directory, argument);
    }
    for (Path script : Stream.concat(relative.stream(), absolute.stream()).toList()) {
      // What lies beside a script such as /opt/tool/bin/run is not reached through the copy.
      Path base =
          relative.contains(script) || script.startsWith(directory)
              ? script.getParent()
              : directory;
      addWords(base, textOf(script).replaceAll("(?m)(^|\\s)(#|//).*", ""));
    }
  }

  private void addWords(Path base, String text) {
    SEPARATORS
        .splitAsStream(text)
        .distinct()
        // As in $HERE/../base or $(dirname "$0")/../base.
        .map(word -> word.replaceFirst("^(\\$\\w+)?/(?=\\.\\./)", ""))
        // Absolute directories in a script are mostly the system's, such as /usr/bin.
        .filter(word -> !word.startsWith("/") || !new File(word).isDirectory())
        .forEach(word -> add(new File(base.toFile(), word).exists() ? base : directory, word));
    Stream.of(text.split("\\W+", -1))
        .filter(variables::containsKey)
        .forEach(name -> add(directory, variables.get(name)));
  }

  private static String textOf(Path file) {
    try {
      // The files of /proc have the size 0, and some never end.
      long size = Files.isRegularFile(file) ? Files.size(file) : 0;
      return size > 0 && size <= MAX_SCRIPT_BYTES ? Files.readString(file) : "";
    } catch (IOException binaryOrUnreadable) {
      return "";
    }
  }

  private void add(Path base, String word) {
    try {
      Path path = base.resolve(word).normalize();
      if (!directory.startsWith(path) && !WorkingDirectory.isGeneral(path)) {
        (Path.of(word).isAbsolute() ? absolute : relative).add(path);
      }
    } catch (InvalidPathException noPath) {
      // Most words are not paths.
    }
  }
}
