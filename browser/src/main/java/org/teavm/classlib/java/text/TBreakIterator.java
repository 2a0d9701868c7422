package org.teavm.classlib.java.text;

/** Only so that picocli links. The simulator's commands lay out their help themselves. */
public abstract class TBreakIterator {
  @SuppressWarnings("DoNotCallSuggester")
  public static TBreakIterator getLineInstance() {
    throw new UnsupportedOperationException("BreakIterator is not supported in a browser");
  }

  public abstract void setText(String text);

  public abstract int first();

  public abstract int next();
}
