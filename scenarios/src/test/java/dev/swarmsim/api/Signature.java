package dev.swarmsim.api;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * One line of a type's description: its declaration, a supertype, a permitted subtype or a member.
 *
 * @param modifiers some of {@link #MODIFIERS}, in that order; public unless protected
 * @param text the rest, such as {@code long nowNanos()} or {@code extends Comparable<T>}
 */
record Signature(List<String> modifiers, String text) {
  static final List<String> MODIFIERS =
      List.of("protected", "static", "abstract", "final", "sealed");

  static Signature parse(String line) {
    List<String> words = Arrays.asList(line.strip().split(" ", -1));
    int count = (int) words.stream().takeWhile(MODIFIERS::contains).count();
    return new Signature(
        words.subList(0, count), String.join(" ", words.subList(count, words.size())));
  }

  boolean is(String modifier) {
    return modifiers.contains(modifier);
  }

  /** Returns whether it is a constant of an enum, or a subtype that a sealed type permits. */
  boolean isCase() {
    return text.matches("(constant|permits) .*");
  }

  @Override
  public String toString() {
    var words = new ArrayList<>(modifiers);
    words.add(text);
    return String.join(" ", words);
  }
}
