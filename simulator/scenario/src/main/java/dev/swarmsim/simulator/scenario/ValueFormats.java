package dev.swarmsim.simulator.scenario;

import dev.swarmsim.simulator.base.text.ByteSizes;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.scenario.yaml.output.YamlScalars;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Value formats for the keys of faults. */
final class ValueFormats {
  static final ValueFormat<Target> TARGET =
      ValueFormat.of("target", FaultField::target, TargetText::of)
          .retargetedBy((target, change) -> change.apply(target));

  static final ValueFormat<Target> ONE_NODE =
      ValueFormat.of("one node", FaultField::oneNode, TargetText::of)
          .retargetedBy(TARGET.retargeter());

  /** Two or more targets; groups may be removed as long as two remain. */
  static final ValueFormat<List<Target>> GROUPS =
      ValueFormat.of("two or more groups", FaultField::groups, ValueFormats::writeGroups)
          .retargetedBy(ValueFormats::retargetGroups);

  static final ValueFormat<List<String>> TASKS =
      ValueFormat.of("service or slot", FaultField::tasks, YamlScalars::oneOrList);

  /** The id of an earlier healable step, or empty for all. */
  static final ValueFormat<Optional<String>> HEALED_STEP =
      ValueFormat.of(
          "step id", FaultField::healedStep, step -> YamlScalars.inFlow(step.orElse("all")));

  static final ValueFormat<Distribution> DISTRIBUTION =
      ValueFormat.of("duration or distribution", FaultField::distribution, Distribution::toString)
          .simplifiedBy(ValueFormats::fixedDurations);

  static final ValueFormat<Action.Direction> DIRECTION =
      ValueFormat.of(
          "in, out",
          field ->
              field
                  .oneOf(List.of("in", "out"))
                  .map(word -> Action.Direction.valueOf(word.toUpperCase(Locale.ROOT))),
          way -> way == Action.Direction.BOTH ? "" : way.name().toLowerCase(Locale.ROOT));

  static final ValueFormat<String> IP =
      ValueFormat.of(
          "IPv4 address",
          field -> field.text(MachineAddresses.SHAPE, MachineAddresses.SYNTAX),
          ip -> ip);

  static final ValueFormat<KubeProgram> PROGRAM =
      ValueFormat.of(
          oneOf(List.of(KubeProgram.values())).syntax(),
          FaultField::program,
          KubeProgram::toString);

  static final ValueFormat<Long> BYTES =
      ValueFormat.of("size", FaultField::bytes, ByteSizes::format);

  static final ValueFormat<Long> NANO_CPUS =
      ValueFormat.of(
          "0.1 to 1024",
          field ->
              field.decimal("0.1", "1024").map(cpus -> cpus.movePointRight(9).longValueExact()),
          NodeFault.Shrink::decimal);

  static final ValueFormat<Long> DRIFT_PPM =
      ValueFormat.of(
          "-" + ClockModel.MAX_PPM + "ppm to " + ClockModel.MAX_PPM + "ppm",
          FaultField::driftPpm,
          ppm -> ppm + "ppm");

  static final ValueFormat<Long> JUMP_NANOS =
      ValueFormat.of(
          "duration",
          FaultField::jumpNanos,
          nanos -> (nanos < 0 ? "-" : "") + Durations.format(Math.abs(nanos)));

  private ValueFormats() {}

  static ValueFormat<Integer> integer(int min, int max) {
    return ValueFormat.of(min + " to " + max, field -> field.integer(min, max), Object::toString);
  }

  static ValueFormat<Double> decimal(String min, String max) {
    return ValueFormat.of(
        min + " to " + max,
        field -> field.decimal(min, max).map(BigDecimal::doubleValue),
        YamlScalars::decimal);
  }

  /** Returns the format for a choice of values, each spelled as its {@code toString}. */
  static <T> ValueFormat<T> oneOf(List<T> values) {
    List<String> words = values.stream().map(Object::toString).toList();
    return ValueFormat.of(
        String.join(", ", words),
        field -> field.oneOf(words).map(word -> values.get(words.indexOf(word))),
        Object::toString);
  }

  /** Returns the format for a text that matches a regular expression. */
  static ValueFormat<String> text(String regex, String syntax) {
    Pattern pattern = Pattern.compile(regex);
    return ValueFormat.of(syntax, field -> field.text(pattern, syntax), YamlScalars::inFlow);
  }

  private static String writeGroups(List<Target> groups) {
    return groups.stream().map(TargetText::of).collect(Collectors.joining(", ", "[", "]"));
  }

  private static Optional<List<Target>> retargetGroups(
      List<Target> groups, Function<Target, Optional<Target>> change) {
    List<Target> kept = groups.stream().map(change).flatMap(Optional::stream).toList();
    return kept.size() < Math.min(2, groups.size()) ? Optional.empty() : Optional.of(kept);
  }

  private static List<Distribution> fixedDurations(Distribution original) {
    return LongStream.concat(
            LongStream.of(1_000_000_000L, 100_000_000L), Durations.roundings(original.minNanos()))
        .filter(nanos -> nanos > 0)
        .<Distribution>mapToObj(Distribution.Fixed::new)
        .toList();
  }
}
