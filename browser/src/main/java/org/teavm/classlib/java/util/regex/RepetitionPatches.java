package org.teavm.classlib.java.util.regex;

import dev.swarmsim.browser.compile.Patch;

/**
 * TeaVM recurses for each character of {@code [^x]*} and {@code .*?}, so a long word overflows the
 * stack. These loops need classes that are private to this package.
 */
final class RepetitionPatches {
  private RepetitionPatches() {}

  @Patch("java.util.regex.GroupQuantifierSet")
  static final class GreedyRepetition extends TGroupQuantifierSet {
    GreedyRepetition() {
      super(null, null, 0);
    }

    native int originalMatches(int start, CharSequence text, TMatchResultImpl result);

    @Override
    public int matches(int start, CharSequence text, TMatchResultImpl result) {
      if (!TSingleCharacter.isMatchedBy(innerSet)) {
        return originalMatches(start, text, result);
      }
      int end = start;
      for (int at = start; at >= 0; at = TSingleCharacter.skip(innerSet, at, text, result)) {
        end = at;
      }
      int found = next.matches(end, text, result);
      while (found < 0 && end > start) {
        end -=
            end - 2 >= start
                    && Character.isSurrogatePair(text.charAt(end - 2), text.charAt(end - 1))
                ? 2
                : 1;
        found = next.matches(end, text, result);
      }
      return found;
    }
  }

  @Patch("java.util.regex.ReluctantGroupQuantifierSet")
  static final class ReluctantRepetition extends TReluctantGroupQuantifierSet {
    ReluctantRepetition() {
      super(null, null, 0);
    }

    native int originalMatches(int start, CharSequence text, TMatchResultImpl result);

    @Override
    public int matches(int start, CharSequence text, TMatchResultImpl result) {
      if (!TSingleCharacter.isMatchedBy(innerSet)) {
        return originalMatches(start, text, result);
      }
      for (int at = start; at >= 0; at = TSingleCharacter.skip(innerSet, at, text, result)) {
        int found = next.matches(at, text, result);
        if (found >= 0) {
          return found;
        }
      }
      return -1;
    }
  }
}
