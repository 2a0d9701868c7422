package dev.swarmsim.sweep;

import dev.swarmsim.server.observed.RecordingSecrets;
import dev.swarmsim.server.observed.Replacements;
import dev.swarmsim.simulator.base.text.json.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The end of what a program has printed in one run, with the sweep's own notes. Thread-safe. */
final class ProgramOutput {
  /** A program that prints more is stopped. */
  static final long MAX_CHARS = 64_000_000;

  private static final int KEPT_CHARS = 64 << 10;

  private static final String NOTE = "[swarmsim: ";
  private static final Pattern ERROR = Pattern.compile("(?i)error|exception|fatal|panic:|failed");

  private final StringBuilder tail = new StringBuilder();
  private long printed;

  synchronized void print(String text) {
    printed += text.length();
    tail.append(text).delete(0, Math.max(0, tail.length() - KEPT_CHARS));
  }

  synchronized void note(String text) {
    print(
        (tail.isEmpty() || tail.charAt(tail.length() - 1) == '\n' ? "" : "\n")
            + NOTE
            + text
            + "]\n");
  }

  /** Replaces the secrets that the cluster has received, and the passwords among the variables. */
  synchronized void hide(Replacements received, Map<String, String> variables) {
    var own = new RecordingSecrets(_ -> false);
    variables.forEach((name, value) -> own.text(Json.compact(Map.of(name, value))));
    tail.replace(0, tail.length(), own.forProse().in(received.in(text())));
  }

  synchronized boolean isEndless() {
    return printed > MAX_CHARS;
  }

  synchronized String text() {
    return tail.toString();
  }

  /** Returns the last line of the latest start that names an error, or else its last line. */
  synchronized String lastError() {
    List<String> lines =
        plainLines().reversed().stream().takeWhile(line -> !line.startsWith(NOTE)).toList();
    return Stream.concat(lines.stream().filter(ERROR.asPredicate()), lines.stream())
        .findFirst()
        .orElse("")
        .strip();
  }

  /** Returns the last lines. */
  List<String> lastLines(int count) {
    List<String> lines = plainLines();
    return lines.subList(Math.max(0, lines.size() - count), lines.size());
  }

  /** Returns the lines without colours. Those of stack traces would push out the errors. */
  private List<String> plainLines() {
    return text()
        .replaceAll("\\e\\[[0-9;]*m", "")
        .lines()
        .filter(line -> !line.isBlank() && !line.matches("\\s+at .*"))
        .toList();
  }
}
