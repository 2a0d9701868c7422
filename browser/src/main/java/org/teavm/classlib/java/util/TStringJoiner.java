package org.teavm.classlib.java.util;

import java.util.ArrayList;
import java.util.List;

/** Joins texts with a delimiter, between a prefix and a suffix. */
public final class TStringJoiner {
  private final List<String> parts = new ArrayList<>();
  private final String delimiter;
  private final String prefix;
  private final String suffix;
  private String emptyValue;

  public TStringJoiner(CharSequence delimiter) {
    this(delimiter, "", "");
  }

  public TStringJoiner(CharSequence delimiter, CharSequence prefix, CharSequence suffix) {
    this.delimiter = delimiter.toString();
    this.prefix = prefix.toString();
    this.suffix = suffix.toString();
    emptyValue = this.prefix + suffix;
  }

  public TStringJoiner setEmptyValue(CharSequence text) {
    emptyValue = text.toString();
    return this;
  }

  public TStringJoiner add(CharSequence part) {
    parts.add(String.valueOf(part));
    return this;
  }

  public int length() {
    return toString().length();
  }

  @Override
  public String toString() {
    return parts.isEmpty() ? emptyValue : prefix + String.join(delimiter, parts) + suffix;
  }
}
