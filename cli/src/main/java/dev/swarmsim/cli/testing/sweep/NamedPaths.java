package dev.swarmsim.cli.testing.sweep;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The paths in a command and its scripts, for the uses that no placeholder can notice. */
final class NamedPaths {
  private static final int MAX_SCRIPT_BYTES = 256 << 10;
  private static final Pattern SEPARATORS = Pattern.compile("[\\s\"'`=,:;<>|&(){}]+");

  /** Those that the program reaches through its copy. */
  final Set<Path> relative = new TreeSet<>();

  /** Those that lead to originals, which need not exist. */
  final Set<Path> absolute = new TreeSet<>();

  NamedPaths(List<String> command, Path directory) {
    for (String argument : command) {
      // A path may contain a separator.
      add(directory, argument.substring(argument.indexOf('=') + 1));
      SEPARATORS.splitAsStream(argument).forEach(word -> add(directory, word));
    }
    var files = new TreeSet<>(relative);
    files.addAll(absolute);
    for (Path script : files) {
      for (String word : SEPARATORS.splitAsStream(textOf(script)).distinct().toList()) {
        // Absolute directories in a script are mostly the system's, such as /usr/bin.
        if (word.contains("../") || !new File(word).isDirectory()) {
          // As in $HERE/../base or $(dirname "$0")/../base.
          String path = word.replaceFirst("^(\\$\\w+)?/(?=\\.\\./)", "");
          add(directory, path);
          add(relative.contains(script) ? script.getParent() : directory, path);
        }
      }
    }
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
      if (!base.startsWith(path) && !WorkingDirectory.isGeneral(path)) {
        (Path.of(word).isAbsolute() ? absolute : relative).add(path);
      }
    } catch (InvalidPathException noPath) {
      // Most words are not paths.
    }
  }
}
