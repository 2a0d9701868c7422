package dev.swarmsim.simulator.rehearsal;

import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.List;
import java.util.stream.Collectors;

/** Joins words into a line that both a POSIX shell and a scenario step split back into them. */
public final class StepWords {

  private StepWords() {}

  /** Returns the quoted line. */
  public static String join(List<String> words) {
    return words.stream().map(StepWords::quote).collect(Collectors.joining(" "));
  }

  private static String quote(String word) {
    // A step would take $NAME for a saved output, even inside quotes.
    return DockerCommandLine.quote(word).replace("$", "$''");
  }
}
