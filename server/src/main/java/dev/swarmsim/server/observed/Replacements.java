package dev.swarmsim.server.observed;

import dev.swarmsim.simulator.base.text.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Replaces known private values wherever they occur in a text, also quoted or encoded.
 *
 * @param placeholders the placeholder of each value
 */
public record Replacements(Map<String, String> placeholders) {
  /** Short or common values, which are replaced only as whole words, and not as keys or flags. */
  private static final Pattern WORD = Pattern.compile("[A-Za-z]{1,8}|0+\\d{0,3}|\\w{1,5}");

  private static final List<UnaryOperator<String>> FORMS =
      List.of(
          text -> text,
          text -> Json.compact(text).replaceAll("^\"|\"$", ""),
          text -> text.replace("'", "''"),
          text -> text.replace("'", "'\\''"),
          text -> text.replace("$", "$$"),
          text -> URLEncoder.encode(text, StandardCharsets.UTF_8),
          text -> base64(text + "\n"),
          Replacements::base64);

  /** Returns the replacements of only some values. */
  public Replacements only(Predicate<String> selected) {
    var some = new LinkedHashMap<>(placeholders);
    some.keySet().removeIf(selected.negate());
    return new Replacements(some);
  }

  /** Leaves out common words: a gap in one of our own sentences would reveal the word. */
  public Replacements forProse() {
    return only(value -> !WORD.matcher(value).matches());
  }

  public String in(String text) {
    // Longest first, because one value may be a part of another.
    var values = new ArrayList<>(placeholders.keySet());
    values.removeIf(value -> value.length() > text.length());
    values.sort(Comparator.comparingInt(String::length).reversed());

    String hidden = text;
    for (String value : values) {
      String placeholder = placeholders.get(value);
      if (!WORD.matcher(value).matches()) {
        for (UnaryOperator<String> form : FORMS) {
          hidden = hidden.replace(form.apply(value), form.apply(placeholder));
        }
        if (value.contains("\n") && hidden.contains("\n\t")) {
          // The shell drops the tabs before the lines of a here-document that begins with <<-.
          String indented = Pattern.quote(value).replace("\n", "\\E\n\t*\\Q");
          hidden = hidden.replaceAll(indented, Matcher.quoteReplacement(placeholder));
        }
      } else if (hidden.contains(value)) {
        hidden =
            hidden.replaceAll(
                "(?m)((?:^|[^\\w-]|:-)(?:-\\w)?)" + value + "(?![\\w=-]|\"?:\\s)",
                "$1" + placeholder);
      }
    }
    return hidden;
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
