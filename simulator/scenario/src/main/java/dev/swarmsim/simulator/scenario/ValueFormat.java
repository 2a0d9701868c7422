package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * How the value of a {@link FaultKey} is read, written and changed. {@link ValueFormats} has the
 * common formats.
 *
 * @param syntax describes the accepted values, for help texts
 * @param reader returns empty after reporting a problem
 * @param writer returns YAML; an empty string for a default that a file cannot spell
 * @param retargeter replaces the targets in a value
 * @param simplifier returns values for the shrinker to try instead
 */
record ValueFormat<T>(
    String syntax,
    Function<FaultField, Optional<T>> reader,
    Function<T, String> writer,
    Retargeter<T> retargeter,
    Function<T, List<T>> simplifier) {

  /** Replaces the targets in a value; empty if the value needs one that was removed. */
  interface Retargeter<T> {
    Optional<T> apply(T value, Function<Target, Optional<Target>> change);
  }

  /** Creates a format for values that contain no targets and have no simpler form. */
  static <T> ValueFormat<T> of(
      String syntax, Function<FaultField, Optional<T>> reader, Function<T, String> writer) {
    return new ValueFormat<>(
        syntax, reader, writer, (value, _) -> Optional.of(value), _ -> List.of());
  }

  ValueFormat<T> retargetedBy(Retargeter<T> other) {
    return new ValueFormat<>(syntax, reader, writer, other, simplifier);
  }

  ValueFormat<T> simplifiedBy(Function<T, List<T>> other) {
    return new ValueFormat<>(syntax, reader, writer, retargeter, other);
  }

  /** Returns this format for a value that may be absent. */
  @SuppressWarnings("OptionalMapToOptional") // Outer: the value is valid. Inner: it is present.
  ValueFormat<Optional<T>> optional() {
    return new ValueFormat<>(
        syntax,
        field -> reader.apply(field).map(Optional::of),
        value -> value.map(writer).orElse(""),
        (value, change) ->
            value.isEmpty()
                ? Optional.of(value)
                : retargeter.apply(value.get(), change).map(Optional::of),
        value -> value.map(simplifier).orElse(List.of()).stream().map(Optional::of).toList());
  }
}
