package dev.swarmsim.simulator.lessons;

import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.scenario.expression.Expression;
import dev.swarmsim.simulator.scenario.expression.ExpressionException;
import dev.swarmsim.simulator.scenario.expression.ExpressionParser;
import dev.swarmsim.simulator.scenario.expression.Facts;
import dev.swarmsim.simulator.scenario.expression.Vocabulary;
import dev.swarmsim.simulator.scenario.read.DocumentValue;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A text with placeholders for facts, such as {@code ${leader}} or {@code ${running(web)}}. {@code
 * ${waited}} is the time that the latest {@code until} took, and a doubled {@code $} escapes.
 *
 * @param facts the parsed placeholders by their content
 */
public record LessonText(String template, Map<String, Expression> facts) {
  /** The empty text. */
  public static final LessonText NONE = new LessonText("", Map.of());

  private static final Pattern PLACEHOLDER = Pattern.compile("(\\$?)\\$\\{([^{}]{1,200})}");
  private static final String WAITED = "waited";

  /** In a stop, the machine on which its event happened. */
  static final String WHO = "who";

  static final String WHO_NEEDS_EVENT = "\"who\" is known only in a stop that has an \"event\"";

  public LessonText {
    facts = Map.copyOf(facts);
  }

  /** Reads a text and reports its invalid placeholders. */
  static LessonText read(DocumentValue value, boolean hasWho) {
    String template = value.text().orElse("");
    var facts = new TreeMap<String, Expression>();
    Optional<Vocabulary> names = value.vocabulary();
    for (Matcher found = PLACEHOLDER.matcher(template); names.isPresent() && found.find(); ) {
      String content = found.group(2);
      if (found.group(1).isEmpty() && content.equals(WHO)) {
        if (!hasWho) {
          value.reject(WHO_NEEDS_EVENT);
        }
      } else if (found.group(1).isEmpty() && !content.equals(WAITED)) {
        try {
          facts.put(content, ExpressionParser.parseValue(content, names.get()));
        } catch (ExpressionException invalid) {
          value.reject(
              "in %s: %s".formatted(found.group(), invalid.getMessage()),
              Suggestions.nearest(content, List.of(WAITED)).or(invalid::suggestion));
        }
      }
    }
    return new LessonText(template, facts);
  }

  /** Returns the text with the current values. */
  public String fill(Facts now, long waitedNanos) {
    return fill(now, waitedNanos, "");
  }

  /** Returns the text of a stop whose event happened on a machine. */
  public String fill(Facts now, long waitedNanos, String who) {
    return PLACEHOLDER
        .matcher(template)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                found.group(1).isEmpty()
                    ? value(found.group(2), now, waitedNanos, who)
                    : found.group().substring(1)));
  }

  private String value(String content, Facts now, long waitedNanos, String who) {
    return switch (content) {
      case WAITED -> String.format(Locale.ROOT, "%.1f s", waitedNanos / 1e9);
      case WHO -> who;
      default -> facts.get(content).value(now).toString();
    };
  }
}
