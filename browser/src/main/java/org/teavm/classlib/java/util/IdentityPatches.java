package org.teavm.classlib.java.util;

import dev.swarmsim.browser.compile.Patch;

/**
 * Returns the same object where the JDK does. Kubernetes' store finds unchanged parts by identity,
 * so a copy makes a Raft entry larger, which changes when it is sent.
 */
final class IdentityPatches {
  private IdentityPatches() {}

  @Patch("java.util.List")
  interface SharedListCopies {
    static TList<?> copyOf(TCollection<?> elements) {
      if (elements.isEmpty()) {
        return TList.of();
      }
      return elements instanceof TTemplateCollections.AbstractImmutableList<?> list
              && !(list instanceof TStreamList)
          ? list
          : new TTemplateCollections.ImmutableArrayList<Object>(elements);
    }
  }

  @Patch("java.util.stream.Stream")
  interface ListsOfStreams {
    Object[] toArray();

    default TList<Object> toList() {
      return TStreamList.wrap(toArray());
    }
  }

  @Patch("java.lang.Long")
  static final class SharedSmallLongs {
    private static Long[] small;

    private SharedSmallLongs() {}

    static native Long originalValueOf(long value);

    public static Long valueOf(long value) {
      if (value < Byte.MIN_VALUE || value > Byte.MAX_VALUE) {
        return originalValueOf(value);
      }
      if (small == null) {
        small = new Long[1 << Byte.SIZE];
      }
      int index = (int) value - Byte.MIN_VALUE;
      if (small[index] == null) {
        small[index] = originalValueOf(value);
      }
      return small[index];
    }
  }
}
