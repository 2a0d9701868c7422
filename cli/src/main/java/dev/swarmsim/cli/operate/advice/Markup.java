package dev.swarmsim.cli.operate.advice;

import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.report.Html;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Builds escaped HTML. */
final class Markup {
  private Markup() {}

  /** Escapes text for element content and double-quoted attributes. */
  static String text(String text) {
    return Html.text(AdviceText.inert(text));
  }

  /** Returns an element with escaped text. */
  static String element(String tag, String text) {
    return "<" + tag + ">" + text(text) + "</" + tag + ">";
  }

  /** Returns the CSS class of a tone. */
  static String style(Tone tone) {
    return "tone-" + Prose.word(tone);
  }

  /** Concatenates the markup of each item. */
  static <T> String each(Collection<T> items, Function<T, String> markup) {
    return items.stream().map(markup).collect(Collectors.joining());
  }
}
