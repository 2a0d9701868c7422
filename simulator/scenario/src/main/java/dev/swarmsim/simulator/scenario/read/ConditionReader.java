package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.Trigger;
import dev.swarmsim.simulator.scenario.expression.Condition;
import dev.swarmsim.simulator.scenario.expression.ExpressionException;
import dev.swarmsim.simulator.scenario.expression.ExpressionParser;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.util.List;
import java.util.Optional;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Reads conditions and {@code when:} triggers. */
final class ConditionReader {
  private static final int MAX_TIMES = 1_000_000;

  private final Optional<Vocabulary> vocabulary;
  private final Problems problems;
  private final Scalars scalars;

  /**
   * @param vocabulary the names that conditions may use; if empty, conditions are skipped
   */
  ConditionReader(Optional<Vocabulary> vocabulary, Problems problems) {
    this.vocabulary = vocabulary;
    this.problems = problems;
    this.scalars = new Scalars(problems);
  }

  /** Reads a condition. */
  Optional<Condition> condition(Node node, String what) {
    Optional<String> text = scalars.text(node, what);
    if (text.isEmpty() || vocabulary.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(ExpressionParser.parse(text.get(), vocabulary.get()));
    } catch (ExpressionException e) {
      report((ScalarNode) node, text.get(), e);
      return Optional.empty();
    }
  }

  /** Reads a condition, optionally with a delay and a repeat count. */
  Optional<Trigger> trigger(Node node) {
    if (node instanceof ScalarNode) {
      return condition(node, "when").map(that -> new Trigger(that, 0, 1));
    }
    return Section.of(node, "when", List.of("that", "after", "times"), problems)
        .flatMap(section -> {
          long after = Scalars.or(section, "after", 0L, n -> scalars.duration(n, "after"));
          int times =
              Scalars.or(section, "times", 1, n -> scalars.integer(n, "times", 1, MAX_TIMES));
          return section
              .need("that", "when", problems)
              .flatMap(n -> condition(n, "that"))
              .map(that -> new Trigger(that, after, times));
        });
  }

  /** Reports the exact column if the text appears verbatim on one line, otherwise its start. */
  private void report(ScalarNode node, String text, ExpressionException error) {
    int line = node.getStartMark().orElseThrow().getLine() + 1;
    int column = node.getStartMark().orElseThrow().getColumn();
    int begin = node.isPlain() ? column : column + 1;
    if (problems.line(line).startsWith(text, begin)) {
      problems.add(
          line, begin + error.offset() + 1, error.length(), error.getMessage(), error.suggestion());
    } else {
      problems.add(node, error.getMessage(), error.suggestion());
    }
  }
}
