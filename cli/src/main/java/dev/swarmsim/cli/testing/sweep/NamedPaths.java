package dev.swarmsim.cli.testing.sweep;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Paths that the command and its scripts name. They are a guess from the words of these texts, and
 * decide what is copied first and what is watched outside the project.
 */
final class NamedPaths {
  private static final int MAX_SCRIPT_BYTES = 64 << 10;
  private static final Pattern SEPARATORS = Pattern.compile("[\\s\"'`=,:;<>|&(){}]+");

  private final Path directory;
  private final Set<Path> reachable = new LinkedHashSet<>();
  private final Set<Path> absolute = new LinkedHashSet<>();

  /**
   * @param directory the working directory
   */
  NamedPaths(List<String> command, Path directory) {
    this.directory = directory;
    for (String argument : command) {
      // A path may contain a separator.
      add(directory, argument.substring(argument.indexOf('=') + 1));
      SEPARATORS.splitAsStream(argument).forEach(word -> add(directory, word));
    }
    all().forEach(this::addWordsOf);
  }

  /** Returns the existing paths that the program reaches through its copy, the command's first. */
  Set<Path> reachable() {
    return reachable;
  }

  /** Returns also the absolute paths outside the working directory, which need not exist. */
  List<Path> all() {
    var all = new ArrayList<>(reachable);
    all.addAll(absolute);
    return all;
  }

  private void addWordsOf(Path script) {
    for (String word : SEPARATORS.splitAsStream(textOf(script)).distinct().toList()) {
      // Absolute directories in a script are mostly the system's, such as /usr/bin.
      if (word.startsWith("/") && !new File(word).isDirectory()) {
        add(directory, word);
      }
      // As in $ROOT/base or $(dirname "$0")/../base.
      String relative = word.replaceFirst("^(\\$\\w+)?/+", "");
      add(directory, relative);
      if (reachable.contains(script)) {
        add(script.getParent(), relative);
      }
    }
  }

  private static String textOf(Path file) {
    try {
      boolean small = Files.isRegularFile(file) && Files.size(file) <= MAX_SCRIPT_BYTES;
      return small && !FileSnapshot.isVirtual(file) ? Files.readString(file) : "";
    } catch (IOException binaryOrUnreadable) {
      return "";
    }
  }

  private void add(Path base, String word) {
    try {
      Path path = base.resolve(word).normalize();
      if (directory.startsWith(path)) {
        return;
      }
      if (Path.of(word).isAbsolute() && !path.startsWith(directory)) {
        absolute.add(path);
      } else if (Files.exists(path)) {
        // On macOS, a word can match a name in another case.
        reachable.add(path.toRealPath(LinkOption.NOFOLLOW_LINKS));
      }
    } catch (InvalidPathException | IOException noPath) {
      // Most words are not paths.
    }
  }
}
