package dev.swarmsim.server.observed;

import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;

/** Quotes words for the command of a scenario's step. */
public final class StepQuoting {
  private StepQuoting() {}

  /**
   * Quotes a word. A step expands {@code $NAME} even in quotes, so the quotes end between the two.
   */
  public static String quote(String word) {
    return DockerCommandLine.ofStep(List.of(word));
  }

  /** Returns the line of a command without standard input. */
  public static String line(List<String> words) {
    boolean looksLikeInput = words.size() >= 2 && words.get(words.size() - 2).equals("<<<");
    return looksLikeInput ? line(words, "") : DockerCommandLine.ofStep(words);
  }

  /** Returns the line of a command with standard input. */
  public static String line(List<String> words, String input) {
    return DockerCommandLine.ofStep(words) + " <<< " + quote(input);
  }
}
