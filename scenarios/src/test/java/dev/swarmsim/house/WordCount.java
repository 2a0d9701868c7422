package dev.swarmsim.house;

import java.util.Locale;
import java.util.regex.Pattern;

/** Counts words in prose and in identifiers: {@code MOST_DICE} and {@code mostDice} have two. */
final class WordCount {
  private static final Pattern HUMP = Pattern.compile("(?<=[a-z])(?=[A-Z])");
  private static final Pattern SEPARATOR = Pattern.compile("[^a-z]+");

  private final String words;

  WordCount(String text) {
    String split = HUMP.matcher(text.replace("MOST_", "mostprefix_")).replaceAll(" ");
    this.words =
        " " + SEPARATOR.matcher(split.toLowerCase(Locale.ROOT)).replaceAll(" ").strip() + " ";
  }

  /** Returns how often the given words or phrases occur; they are separated by commas. */
  int of(String forms) {
    int count = 0;
    for (String form : forms.split(",", -1)) {
      String word = new WordCount(form).words;
      for (int at = words.indexOf(word); at >= 0; at = words.indexOf(word, at + 1)) {
        count++;
      }
    }
    return count;
  }
}
