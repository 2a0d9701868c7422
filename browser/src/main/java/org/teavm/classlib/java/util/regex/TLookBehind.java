package org.teavm.classlib.java.util.regex;

/** Matches the alternatives of a look-behind, for {@link RegexNodePatches}. */
final class TLookBehind {
  private TLookBehind() {}

  static boolean endsAt(TJointSet group, int index, CharSequence text, TMatchResultImpl match) {
    match.setConsumed(group.groupIndex, index);
    int left = match.hasTransparentBounds() ? 0 : match.getLeftBound();
    for (TAbstractSet child : group.children) {
      int first = Math.max(left, index - maxLength(child));
      for (int start = index; start >= first; start--) {
        if (child.matches(start, text, match) >= 0) {
          return true;
        }
      }
    }
    return false;
  }

  /** Gives no limit for an alternative with groups or repetitions. */
  private static int maxLength(TAbstractSet alternative) {
    int length = 0;
    for (TAbstractSet node = alternative; !(node instanceof TBehindFSet); node = node.getNext()) {
      if (node instanceof TLeafSet leaf) {
        length += leaf.charCount();
      } else if (TSingleCharacter.isMatchedBy(node)) {
        length += 2;
      } else if (!(node instanceof TSOLSet || node instanceof TMultiLineSOLSet)) {
        return Integer.MAX_VALUE;
      }
    }
    return length;
  }
}
