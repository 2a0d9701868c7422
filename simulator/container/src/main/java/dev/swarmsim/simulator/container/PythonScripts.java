package dev.swarmsim.simulator.container;

import dev.swarmsim.simulator.base.archive.FileTrees;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates the Python scripts of introductory exercises to the shell: those that only print
 * literals, sleep and exit. Any other script counts as a server.
 */
final class PythonScripts {
  private static final Pattern PYTHON = Pattern.compile("(.*/)?python[0-9.]*");
  private static final Pattern STATEMENT =
      Pattern.compile(
          "(?:import (?:sys|time)(?:,"
              + " *(?:sys|time))?|print\\((?:\"(?<double>[^\"\\\\]*)\"|'(?<single>[^'\\\\]*)')\\)|time\\.sleep\\((?<seconds>[0-9.]+)\\)|(?:sys\\.)?exit\\((?<code>\\d+)\\))?\\s*(?:#.*)?");

  private PythonScripts() {}

  /** Returns the equivalent of {@code python FILE}; empty for any other command or script. */
  static Optional<List<String>> asShell(
      List<String> words, Map<String, String> files, String directory) {
    if (words.size() == 3
        && words.getFirst().endsWith("sh")
        && words.get(2).matches("python[\\w./ -]+")) {
      return asShell(List.of(words.get(2).split(" +", -1)), files, directory);
    }
    if (words.size() < 2 || !PYTHON.matcher(words.getFirst()).matches()) {
      return Optional.empty();
    }
    return words.stream()
        .skip(1)
        .filter(word -> !word.equals("-u"))
        .findFirst()
        .map(path -> files.get(FileTrees.resolve(directory, path)))
        .map(script -> script.lines().map(STATEMENT::matcher).toList())
        .filter(lines -> lines.stream().allMatch(Matcher::matches))
        .map(lines ->
            List.of(
                "sh",
                "-c",
                lines.stream().map(PythonScripts::command).collect(Collectors.joining("\n"))));
  }

  private static String command(Matcher statement) {
    String text =
        statement.group("double") != null ? statement.group("double") : statement.group("single");
    if (text != null) {
      return "echo '" + text.replace("'", "'\"'\"'") + "'";
    }
    if (statement.group("seconds") != null) {
      return "sleep " + statement.group("seconds");
    }
    return statement.group("code") != null ? "exit " + statement.group("code") : "true";
  }
}
