package dev.swarmsim.server.observed;

import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.stream.Collectors;

/** Quotes words for the command of a scenario's step. */
public final class StepQuoting {
  private StepQuoting() {}

  /**
   * Quotes a word. A step expands {@code $NAME} even in quotes, so the quotes end between the two.
   */
  public static String quote(String word) {
    return DockerCommandLine.quote(word).replaceAll("\\$(?=[A-Z])", "\\$''");
  }

  /** Returns the line of a command without standard input. */
  public static String line(List<String> words) {
    boolean looksLikeInput = words.size() >= 2 && words.get(words.size() - 2).equals("<<<");
    return looksLikeInput ? line(words, "") : join(words);
  }

  /** Returns the line of a command with standard input. */
  public static String line(List<String> words, String input) {
    return join(words) + " <<< " + quote(input);
  }

  private static String join(List<String> words) {
    return words.stream().map(StepQuoting::quote).collect(Collectors.joining(" "));
  }
}
