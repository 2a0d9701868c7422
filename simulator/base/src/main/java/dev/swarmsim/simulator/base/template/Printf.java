package dev.swarmsim.simulator.base.template;

import dev.swarmsim.simulator.base.text.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Go's {@code printf} for the verbs that formats use: {@code %s %v %q %d %t %f %%}. */
final class Printf {
  private static final Pattern VERB =
      Pattern.compile("%(?<flags>[-+0 #]*+)(?<width>\\d*+)(?:\\.(?<places>\\d++))?(?<verb>.)");

  private Printf() {}

  static String of(String format, List<Object> values, TemplateBudget budget) {
    var text = new StringBuilder();
    Matcher matcher = VERB.matcher(format);
    int used = 0;
    while (matcher.find()) {
      if (isTooLarge(matcher.group("width")) || isTooLarge(matcher.group("places"))) {
        // Go gives up on the rest of the format.
        matcher.appendReplacement(text, "%!(NOVERB)");
        return text + extras(values, used, budget);
      }
      String piece = "%";
      if (!matcher.group("verb").equals("%")) {
        piece =
            used < values.size()
                ? padded(matcher, written(matcher, values.get(used)))
                : "%!" + matcher.group("verb") + "(MISSING)";
        used++;
      }
      matcher.appendReplacement(text, Matcher.quoteReplacement(budget.counted(piece)));
    }
    matcher.appendTail(text);
    return text + extras(values, used, budget);
  }

  /** Go stops reading a number once the digits before the last exceed a million (fmt, parsenum). */
  private static boolean isTooLarge(String digits) {
    return digits != null
        && (digits.length() > 8
            || (!digits.isEmpty() && Integer.parseInt(digits) / 10 > 1_000_000));
  }

  private static String extras(List<Object> values, int used, TemplateBudget budget) {
    return used >= values.size()
        ? ""
        : values.subList(used, values.size()).stream()
            .map(extra -> budget.counted(GoText.type(extra) + "=" + GoText.of(extra)))
            .collect(Collectors.joining(", ", "%!(EXTRA ", ")"));
  }

  private static String written(Matcher matcher, Object value) {
    String verb = matcher.group("verb");
    if (!fits(verb, value)) {
      return "%%!%s(%s=%s)".formatted(verb, GoText.type(value), GoText.of(value));
    }
    String places = matcher.group("places");
    return switch (verb) {
      case "q" -> Json.compact(value);
      case "f" ->
          String.format(
              Locale.ROOT,
              "%." + (places == null ? "6" : places) + "f",
              ((Number) value).doubleValue());
      case "s" -> {
        String text = GoText.of(value);
        boolean cut = places != null && Integer.parseInt(places) < text.length();
        yield cut ? text.substring(0, Integer.parseInt(places)) : text;
      }
      default -> GoText.of(value);
    };
  }

  private static boolean fits(String verb, Object value) {
    boolean whole = value instanceof Long || value instanceof Integer;
    return switch (verb) {
      case "v" -> true;
      case "s" -> value instanceof String || value instanceof List<?>;
      case "q" -> value instanceof String;
      case "t" -> value instanceof Boolean;
      case "d" -> whole;
      case "f" -> value instanceof Number && !whole;
      default -> false;
    };
  }

  private static String padded(Matcher matcher, String text) {
    String width = matcher.group("width");
    int missing = width.isEmpty() ? 0 : Integer.parseInt(width) - text.length();
    if (missing <= 0) {
      return text;
    }
    String flags = matcher.group("flags");
    if (flags.contains("-")) {
      return text + " ".repeat(missing);
    }
    return (flags.contains("0") ? "0" : " ").repeat(missing) + text;
  }
}
