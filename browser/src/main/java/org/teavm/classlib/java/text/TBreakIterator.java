package org.teavm.classlib.java.text;

import java.text.BreakIterator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Breaks lines after spaces, for picocli's help. The JDK also breaks at some punctuation. */
public final class TBreakIterator {
  private Matcher words;

  public static TBreakIterator getLineInstance() {
    return new TBreakIterator();
  }

  public void setText(String text) {
    words = Pattern.compile("[^ ]+ *| +").matcher(text);
  }

  public int first() {
    words.reset();
    return 0;
  }

  public int next() {
    return words.find() ? words.end() : BreakIterator.DONE;
  }
}
