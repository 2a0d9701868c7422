package dev.swarmsim.kubernetes.object;

import java.math.BigDecimal;
import java.util.List;

/**
 * Sizes of trees, for limits on memory: the bytes of all text in UTF-8, and 8 more for each key and
 * each value.
 *
 * <p>They depend on no JVM, so the same write is rejected everywhere.
 */
public final class TreeSizes {
  private static final int OVERHEAD_BYTES = 8;

  private TreeSizes() {}

  /** Returns the size of a value; 0 for null. */
  public static long of(Object value) {
    return switch (value) {
      case null -> 0;
      case Tree tree -> tree.sizeBytes();
      case String text -> OVERHEAD_BYTES + utf8Bytes(text);
      case List<?> items -> {
        long bytes = OVERHEAD_BYTES;
        for (Object item : items) {
          bytes += of(item);
        }
        yield bytes;
      }
      case BigDecimal number -> OVERHEAD_BYTES + number.precision();
      default -> OVERHEAD_BYTES;
    };
  }

  static long ofFields(String[] keys, Object[] values) {
    long bytes = OVERHEAD_BYTES;
    for (int i = 0; i < keys.length; i++) {
      bytes += of(keys[i]) + of(values[i]);
    }
    return bytes;
  }

  private static long utf8Bytes(String text) {
    long bytes = text.length();
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      bytes += next < 0x80 ? 0 : next < 0x800 || Character.isSurrogate(next) ? 1 : 2;
    }
    return bytes;
  }

  /**
   * Returns the size of those parts of a value that another version does not share in memory.
   * Either may be null.
   */
  @SuppressWarnings("ReferenceEquality") // An equal copy takes memory of its own.
  public static long notSharedWith(Object value, Object other) {
    if (value == other) {
      return 0;
    }
    if (!(value instanceof Tree tree && other instanceof Tree version)) {
      return of(value);
    }
    long bytes = OVERHEAD_BYTES;
    for (int i = 0; i < tree.size(); i++) {
      String key = tree.keyAt(i);
      // Two versions mostly have the same keys, which saves the search.
      Object own =
          i < version.size() && version.keyAt(i).equals(key)
              ? version.valueAt(i)
              : version.get(key);
      bytes += OVERHEAD_BYTES + key.length() + notSharedWith(tree.valueAt(i), own);
    }
    return bytes;
  }
}
