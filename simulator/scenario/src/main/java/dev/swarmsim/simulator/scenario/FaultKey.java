package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A key of a fault step: name, value format, default and help. Rows may share a key.
 *
 * @param <T> the type of the record component that holds the value
 */
public final class FaultKey<T> {
  /** The usual subject: the nodes that the fault hits. */
  static final FaultKey<Target> TARGET = subject(ValueFormats.TARGET);

  /** The format of a slowdown. */
  static final ValueFormat<Double> FACTORS =
      ValueFormats.decimal("1.1", "10000")
          .simplifiedBy(factor -> List.of(10.0, 100.0, Math.rint(factor)));

  /** The slowdown of a machine. */
  static final FaultKey<Double> FACTOR =
      required("factor", FACTORS, "how many times slower").withSamples(List.of(2.0, 10.0, 100.0));

  private final String name;
  private final ValueFormat<T> format;
  private final Optional<T> fallback;
  private final String help;
  private final List<T> samples;

  private FaultKey(
      String name, ValueFormat<T> format, Optional<T> fallback, String help, List<T> samples) {
    this.name = name;
    this.format = format;
    this.fallback = fallback;
    this.help = help;
    this.samples = samples;
  }

  /** Creates the key for the value that follows the fault's own name. */
  static <T> FaultKey<T> subject(ValueFormat<T> format) {
    return required("subject", format, "");
  }

  /** Creates a subject that {@code swarmsim fault} lets the user omit. */
  static <T> FaultKey<T> subject(ValueFormat<T> format, T fallback) {
    return optional("subject", format, fallback, "");
  }

  static <T> FaultKey<T> required(String name, ValueFormat<T> format, String help) {
    return new FaultKey<>(name, format, Optional.empty(), help, List.of());
  }

  /** Creates a key that has a default value. */
  static <T> FaultKey<T> optional(String name, ValueFormat<T> format, T fallback, String help) {
    return new FaultKey<>(name, format, Optional.of(fallback), help, List.of(fallback));
  }

  /** Creates a key whose value is empty if the step omits it. */
  static <T> FaultKey<Optional<T>> optional(String name, ValueFormat<T> format, String help) {
    return optional(name, format.optional(), Optional.empty(), help);
  }

  /** Returns a copy for which the testkit generates these values instead of only the default. */
  FaultKey<T> withSamples(List<T> values) {
    return new FaultKey<>(name, format, fallback, help, values);
  }

  /** Returns the key as a step spells it. */
  public String name() {
    return name;
  }

  /** Returns what the key means, in one line. */
  public String help() {
    return help;
  }

  /** Describes the accepted values, such as {@code 0 to 255}. */
  public String syntax() {
    return format.syntax();
  }

  /** Returns whether every step must have this key. */
  public boolean isRequired() {
    return fallback.isEmpty();
  }

  /** Returns the default as YAML; empty if there is none or a file cannot spell it. */
  public Optional<String> defaultText() {
    return fallback.map(format.writer()).filter(text -> !text.isEmpty());
  }

  /** Adds the field's value; empty if it is invalid, which is reported as a problem. */
  public Optional<FaultValues> read(FaultField field, FaultValues values) {
    return format.reader().apply(field).map(value -> values.with(this, value));
  }

  /** Adds the default value, if there is one. */
  public FaultValues addDefault(FaultValues values) {
    return fallback.map(value -> values.with(this, value)).orElse(values);
  }

  boolean isDefault(FaultValues values) {
    return fallback.equals(Optional.of(values.get(this)));
  }

  String write(FaultValues values) {
    return format.writer().apply(values.get(this));
  }

  Optional<FaultValues> retarget(FaultValues values, Function<Target, Optional<Target>> change) {
    return format
        .retargeter()
        .apply(values.get(this), change)
        .map(value -> values.with(this, value));
  }

  Stream<FaultValues> samples(FaultValues values) {
    return samples.stream().map(value -> values.with(this, value));
  }

  Stream<FaultValues> simplifications(FaultValues values) {
    T current = values.get(this);
    return Stream.concat(fallback.stream(), format.simplifier().apply(current).stream())
        .filter(value -> !value.equals(current))
        .map(value -> values.with(this, value));
  }
}
