package dev.swarmsim.simulator.scenario.yaml.input;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * A YAML syntax error, reworded for scenario authors.
 *
 * @param line from 1
 * @param column from 1
 */
record YamlSyntaxError(int line, int column, String reason) {
  private static final String INDENTED = "this line is indented differently from the one above";
  private static final String QUOTES = "; a text with \": \" in it must be quoted";

  /** Matches the text before the colon of a line's first key. */
  private static final Pattern FIRST_KEY = Pattern.compile("[ -]*[^ ]+");

  static YamlSyntaxError of(YamlEngineException failure, String text) {
    YamlSyntaxError error = describe(failure, text);
    return error.otherSpace(text).or(() -> error.template(text)).orElse(error);
  }

  private static YamlSyntaxError describe(YamlEngineException failure, String text) {
    if (!(failure instanceof MarkedYamlEngineException marked)) {
      return new YamlSyntaxError(1, 1, hinted(oneLine(failure.getMessage())));
    }
    String context = oneLine(marked.getContext());
    String end = oneLine(marked.getProblem());
    String problem = end.startsWith("but ") && !context.isEmpty() ? context + ", " + end : end;
    Optional<Mark> place = marked.getProblemMark().or(marked::getContextMark);
    if (context.contains("quoted scalar") && problem.contains("unexpected end of stream")) {
      return at(marked.getContextMark().or(() -> place), "the quote that opens here never closes");
    }
    if (problem.equals("could not find expected ':'")) {
      return at(
          marked.getContextMark().or(() -> place), "expected \": \" between a key and its value");
    }
    if (problem.endsWith("but found '<block mapping start>'")) {
      return at(place, INDENTED);
    }
    if (problem.equals("mapping values are not allowed here")) {
      return at(
          place,
          place.filter(mark -> beginsLine(mark, text)).isPresent() ? INDENTED : problem + QUOTES);
    }
    if (problem.endsWith("but got :")) {
      return at(place, problem + QUOTES);
    }
    return at(place, hinted(problem));
  }

  /** Finds a Unicode space in this line or the previous one, which is the likelier cause. */
  private Optional<YamlSyntaxError> otherSpace(String text) {
    List<String> lines = text.lines().limit(line).toList();
    for (int number = Math.max(1, line - 1); number <= lines.size(); number++) {
      OptionalInt space = UnicodeSpaces.in(lines.get(number - 1));
      if (space.isPresent()) {
        return Optional.of(
            new YamlSyntaxError(number, space.getAsInt() + 1, UnicodeSpaces.MESSAGE));
      }
    }
    return Optional.empty();
  }

  /** Detects an unquoted docker template, whose braces end a scalar in a flow mapping. */
  private Optional<YamlSyntaxError> template(String text) {
    String wrong = text.lines().skip(line - 1L).findFirst().orElse("");
    int braces = wrong.indexOf("{{");
    return braces < 0 || braces >= column
        ? Optional.empty()
        : Optional.of(
            new YamlSyntaxError(
                line,
                braces + 1,
                "a text with braces in it must be quoted, as in 'ps --format \"{{.ID}}\"'"));
  }

  private static YamlSyntaxError at(Optional<Mark> place, String reason) {
    return new YamlSyntaxError(
        place.map(mark -> mark.getLine() + 1).orElse(1),
        place.map(mark -> mark.getColumn() + 1).orElse(1),
        reason);
  }

  /** Returns whether the colon at that place belongs to the first word of its line. */
  private static boolean beginsLine(Mark colon, String text) {
    String line = text.lines().skip(colon.getLine()).findFirst().orElse("");
    String before = line.substring(0, Math.min(colon.getColumn(), line.length()));
    return FIRST_KEY.matcher(before).matches();
  }

  private static String hinted(String problem) {
    return problem.equals("special characters are not allowed")
        ? problem + "; is the file saved as UTF-8?"
        : problem;
  }

  private static String oneLine(String reason) {
    return reason == null ? "" : reason.replaceAll("\\s+", " ").strip();
  }
}
