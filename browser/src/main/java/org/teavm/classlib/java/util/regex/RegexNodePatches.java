package org.teavm.classlib.java.util.regex;

import dev.swarmsim.browser.compile.Patch;

/** Corrects the nodes of compiled patterns, whose types are visible only in this package. */
final class RegexNodePatches {
  private RegexNodePatches() {}

  /** TeaVM loses the count when it backtracks, so {@code (\.\d{1,3}){3}} misses most addresses. */
  @Patch("java.util.regex.CompositeGroupQuantifierSet")
  abstract static class CountedGroup extends TGroupQuantifierSet {
    TQuantifier quantifier;
    int setCounter;

    CountedGroup() {
      super(null, null, 0);
    }

    @Override
    public int matches(int index, CharSequence text, TMatchResultImpl match) {
      int count = match.getEnterCounter(setCounter);
      boolean advances = count == 0 || innerSet.hasConsumed(match);
      int end = -1;
      if (advances && count < quantifier.max()) {
        match.setEnterCounter(setCounter, count + 1);
        end = innerSet.matches(index, text, match);
      }
      if (end < 0 && (!advances || count >= quantifier.min())) {
        match.setEnterCounter(setCounter, 0);
        end = next.matches(index, text, match);
      }
      match.setEnterCounter(setCounter, count);
      return end;
    }
  }

  /** TeaVM's {@code (x)*+} loops forever once {@code x} matches an empty text. */
  @Patch("java.util.regex.PossessiveGroupQuantifierSet")
  abstract static class PossessiveGroup extends TGroupQuantifierSet {
    PossessiveGroup() {
      super(null, null, 0);
    }

    @Override
    public int matches(int index, CharSequence text, TMatchResultImpl match) {
      int end = index;
      int further = innerSet.matches(end, text, match);
      while (further > end) {
        end = further;
        further = innerSet.matches(end, text, match);
      }
      return next.matches(end, text, match);
    }
  }

  /** TeaVM's {@code \b} looks before the region, and does not agree with {@code \w}. */
  @Patch("java.util.regex.WordBoundary")
  abstract static class AsciiBoundary extends TAbstractSet {
    boolean positive;

    @Override
    public int matches(int index, CharSequence text, TMatchResultImpl match) {
      boolean before = index > match.getLeftBound() && isWord(text.charAt(index - 1));
      boolean after = index < match.getRightBound() && isWord(text.charAt(index));
      return (before != after) == positive ? next.matches(index, text, match) : -1;
    }

    private static boolean isWord(char c) {
      return c == '_' || (c < 128 && Character.isLetterOrDigit(c));
    }
  }

  /**
   * TeaVM's {@code (?<!x)} looks before the region, and tries every earlier position, which takes
   * quadratic time.
   */
  @Patch("java.util.regex.NegativeLookBehind")
  abstract static class BoundedLookBehind extends TJointSet {
    @Override
    public int matches(int index, CharSequence text, TMatchResultImpl match) {
      return TLookBehind.endsAt(this, index, text, match) ? -1 : next.matches(index, text, match);
    }
  }

  /** TeaVM's {@code (?<=x)} takes quadratic time too. */
  @Patch("java.util.regex.PositiveLookBehind")
  abstract static class BoundedPositiveLookBehind extends TJointSet {
    @Override
    public int matches(int index, CharSequence text, TMatchResultImpl match) {
      return TLookBehind.endsAt(this, index, text, match) ? next.matches(index, text, match) : -1;
    }
  }

  /** TeaVM's {@code $} matches between a carriage return and its line feed. */
  @Patch({"java.util.regex.EOLSet", "java.util.regex.MultiLineEOLSet"})
  static class WholeLineEnd {
    native int originalMatches(int index, CharSequence text, TMatchResultImpl match);

    public int matches(int index, CharSequence text, TMatchResultImpl match) {
      boolean between =
          index > 0
              && index < match.getRightBound()
              && text.charAt(index) == '\n'
              && text.charAt(index - 1) == '\r';
      return between ? -1 : originalMatches(index, text, match);
    }
  }
}
