package dev.swarmsim.simulator.scenario.yaml.input;

import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.text.TextException;
import dev.swarmsim.simulator.scenario.Problem;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Node;

/** Collects the errors of one file, so that they are reported together. */
public final class Problems {
  /** The maximum number of problems reported. */
  public static final int MAX_PROBLEMS = 50;

  private static final int MAX_MESSAGE_LENGTH = 2000;

  private final String file;
  private final List<String> lines;
  private final List<Problem> found = new ArrayList<>();

  public Problems(String file, String text) {
    this.file = file;
    this.lines = text.lines().toList();
  }

  public void add(Node at, String message) {
    add(at, message, Optional.empty());
  }

  public void add(Node at, String message, Optional<String> suggestion) {
    Mark start = at.getStartMark().orElseThrow();
    Mark end = at.getEndMark().orElseThrow();
    int length =
        end.getLine() == start.getLine()
            ? end.getColumn() - start.getColumn()
            : line(start.getLine() + 1).length() - start.getColumn();
    add(start.getLine() + 1, start.getColumn() + 1, length, message, suggestion);
  }

  public void add(Node at, TextException error) {
    add(at, error.getMessage(), error.suggestion());
  }

  /** Reports an unknown word and suggests the nearest known one. */
  public void unknown(Node at, String message, String word, Collection<String> known) {
    add(at, message, Suggestions.nearest(word, known));
  }

  /** Reports an unknown word; suggests a near match, or else lists the known words. */
  public void unknownOf(Node at, String message, String word, Collection<String> known) {
    Optional<String> nearest = Suggestions.nearest(word, known);
    String list = nearest.isPresent() ? "" : "; expected one of " + String.join(", ", known);
    add(at, message + list, nearest);
  }

  public void add(int line, int column, int length, String message, Optional<String> suggestion) {
    if (found.size() < MAX_PROBLEMS) {
      found.add(
          new Problem(
              file,
              line,
              column,
              Math.max(1, length),
              line(line),
              shortened(message),
              suggestion.map(Problems::shortened)));
    }
  }

  /** Cuts the middle out of a message that quotes a huge value. */
  private static String shortened(String message) {
    int kept = MAX_MESSAGE_LENGTH / 20;
    return message.length() <= MAX_MESSAGE_LENGTH
        ? message
        : message.substring(0, kept) + "..." + message.substring(message.length() - kept);
  }

  /** Returns a line of the file, from 1; empty beyond its end. */
  public String line(int number) {
    return number >= 1 && number <= lines.size() ? lines.get(number - 1) : "";
  }

  public boolean none() {
    return found.isEmpty();
  }

  public ScenarioException exception() {
    return new ScenarioException(
        found.stream()
            .sorted(Comparator.comparingInt(Problem::line).thenComparingInt(Problem::column))
            .toList());
  }
}
