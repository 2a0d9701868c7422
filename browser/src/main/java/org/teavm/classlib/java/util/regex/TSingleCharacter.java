package org.teavm.classlib.java.util.regex;

/** Matches one character without the rest of the pattern, for {@link RepetitionPatches}. */
final class TSingleCharacter {
  private TSingleCharacter() {}

  static boolean isMatchedBy(TAbstractSet set) {
    return set instanceof TSupplRangeSet
        || set instanceof TCompositeRangeSet
        || set instanceof TDotSet
        || set instanceof TDotAllSet;
  }

  /** Returns the index after the character, or a negative number if it does not match. */
  static int skip(TAbstractSet set, int index, CharSequence text, TMatchResultImpl result) {
    TAbstractSet rest = set.getNext();
    set.setNext(TFSet.posFSet);
    int end = set.matches(index, text, result);
    set.setNext(rest);
    return end;
  }
}
