package dev.swarmsim.browser.jdk;

import dev.swarmsim.browser.compile.Addition;
import dev.swarmsim.browser.compile.Patch;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Streams and collectors. */
final class StreamPatches {
  private StreamPatches() {}

  /** A method of Java 9. */
  @Addition("java.util.stream.Stream")
  interface NullableStream {
    static Stream<Object> ofNullable(Object value) {
      return value == null ? Stream.empty() : Stream.of(value);
    }
  }

  /** TeaVM forgets the elements whenever the source pauses, as it does after {@code flatMap}. */
  @Patch("java.util.stream.impl.DistinctStreamImpl")
  static class DistinctElements {
    private Set<Object> seen;

    protected Predicate<Object> wrap(Predicate<Object> consumer) {
      if (seen == null) {
        seen = new HashSet<>();
      }
      return element -> !seen.add(element) || consumer.test(element);
    }
  }

  /** TeaVM casts counts to {@code int}, and accepts negative ones. */
  @Patch("java.util.stream.impl.SimpleStreamImpl")
  static class LongCounts {
    native Stream<?> originalLimit(long count);

    native Stream<?> originalSkip(long count);

    public Stream<?> limit(long count) {
      return originalLimit(capped(count));
    }

    public Stream<?> skip(long count) {
      return originalSkip(capped(count));
    }

    private static long capped(long count) {
      if (count < 0) {
        throw new IllegalArgumentException(Long.toString(count));
      }
      return Math.min(count, Integer.MAX_VALUE);
    }
  }

  /** TeaVM allocates an array as long as the limit, unless the size is unknown. */
  @Patch("java.util.stream.impl.LimitingStreamImpl")
  static class UnknownSize {
    protected int estimateSize() {
      return -1;
    }
  }

  /** TeaVM loses an element after {@code hasNext}, and stops when the source pauses. */
  @Patch("java.util.stream.impl.SimpleStreamIterator")
  abstract static class RemainingElements implements Iterator<Object> {
    @Override
    public void forEachRemaining(Consumer<Object> action) {
      while (hasNext()) {
        action.accept(next());
      }
    }
  }

  /** TeaVM computes one element too many, which fails at the end of a chain. */
  @Patch("java.util.stream.impl.IterateStream")
  static class LazyIteration {
    Object value;
    Predicate<Object> pr;
    UnaryOperator<Object> f;
    private boolean started;

    public boolean next(Predicate<Object> consumer) {
      do {
        value = started ? f.apply(value) : value;
        started = true;
        if (!pr.test(value)) {
          return false;
        }
      } while (consumer.test(value));
      return true;
    }
  }

  /** TeaVM omits the delimiters after leading empty texts. */
  @Patch("java.util.stream.Collectors")
  static class JoinedTexts {
    public static Collector<CharSequence, ?, String> joining(
        CharSequence delimiter, CharSequence prefix, CharSequence suffix) {
      return Collectors.collectingAndThen(
          Collectors.mapping(String::valueOf, Collectors.toList()),
          parts -> prefix + String.join(delimiter, parts) + suffix);
    }
  }

  /** The JDK compensates for rounding errors (Kahan's summation). */
  @Patch("java.util.stream.doubleimpl.SimpleDoubleStreamImpl")
  static class CompensatedSum {
    native double[] toArray();

    public double sum() {
      double plain = 0, sum = 0, excess = 0;
      for (double value : toArray()) {
        double next = sum + (value - excess);
        excess = (next - sum) - (value - excess);
        sum = next;
        plain += value;
      }
      return Double.isFinite(plain) ? sum - excess : plain;
    }
  }
}
