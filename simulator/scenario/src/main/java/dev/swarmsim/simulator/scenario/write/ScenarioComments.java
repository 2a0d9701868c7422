package dev.swarmsim.simulator.scenario.write;

import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.yaml.output.YamlScalars;
import java.util.List;
import java.util.Map;

/**
 * The comments of a scenario file. They may have any text: it cannot end its comment.
 *
 * @param head the paragraphs above the first key
 * @param steps the paragraphs above a step
 */
public record ScenarioComments(List<String> head, Map<Step, List<String>> steps) {
  static final ScenarioComments NONE = new ScenarioComments(List.of(), Map.of());

  /** Formats paragraphs as lines of comments, each with its line feed. */
  static String format(List<String> paragraphs, String indent) {
    var text = new StringBuilder();
    for (String paragraph : paragraphs) {
      int lineStart = text.length();
      text.append(indent).append('#');
      for (String word : Prose.oneLine(paragraph).split(" ", -1)) {
        if (text.length() - lineStart + word.length() >= YamlScalars.MAX_WIDTH) {
          lineStart = text.append('\n').length();
          text.append(indent).append("#  ");
        }
        text.append(' ').append(word);
      }
      text.append('\n');
    }
    return text.toString();
  }
}
