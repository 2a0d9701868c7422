package org.teavm.classlib.java.util;

/** The result of {@code Stream.toList}. It may hold nulls, so {@code List.copyOf} copies it. */
public final class TStreamList extends TTemplateCollections.ImmutableArrayList<Object> {
  private static final TStreamList EMPTY = new TStreamList(new Object[0]);

  private TStreamList(Object[] elements) {
    super(elements);
  }

  public static TList<Object> wrap(Object[] elements) {
    return elements.length == 0 ? EMPTY : new TStreamList(elements);
  }
}
