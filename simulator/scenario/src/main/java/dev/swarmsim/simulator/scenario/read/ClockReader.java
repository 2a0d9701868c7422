package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.TextException;
import dev.swarmsim.simulator.scenario.ClockModel;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import dev.swarmsim.simulator.scenario.yaml.input.Section;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.Node;

/** Reads {@code clocks:} and the values of clock faults. */
final class ClockReader {

  private static final Pattern PPM = Pattern.compile("(-?[0-9]{1,6})ppm");
  private static final Pattern RANGE =
      Pattern.compile("(-?[0-9]{1,6})(?:ppm)?\\s*\\.\\.\\s*(-?[0-9]{1,6})ppm");

  private final Problems problems;
  private final Scalars scalars;

  ClockReader(Problems problems) {
    this.problems = problems;
    this.scalars = new Scalars(problems);
  }

  /** Reads {@code clocks:}. */
  ClockModel model(Optional<Node> node) {
    return node.flatMap(n -> Section.of(n, "clocks", List.of("drift"), problems))
        .flatMap(section -> section.need("drift", "clocks", problems))
        .flatMap(this::range)
        .orElse(ClockModel.EXACT);
  }

  private Optional<ClockModel> range(Node node) {
    Optional<String> text = scalars.text(node, "drift");
    if (text.isEmpty()) {
      return Optional.empty();
    }
    Matcher range = RANGE.matcher(text.get());
    if (range.matches()) {
      return within(node, Long.parseLong(range.group(1)), Long.parseLong(range.group(2)));
    }
    return ppm(node).flatMap(ppm -> within(node, ppm, ppm));
  }

  private Optional<ClockModel> within(Node node, long min, long max) {
    if (min > max || min < -ClockModel.MAX_PPM || max > ClockModel.MAX_PPM) {
      problems.add(
          node,
          "a drift range must be ascending and between %d and %dppm"
              .formatted(-ClockModel.MAX_PPM, ClockModel.MAX_PPM));
      return Optional.empty();
    }
    return Optional.of(new ClockModel(min, max));
  }

  /** Reads a drift such as {@code -50ppm}. */
  Optional<Long> ppm(Node node) {
    Optional<String> text = scalars.text(node, "drift");
    Matcher ppm = PPM.matcher(text.orElse(""));
    if (ppm.matches() && Math.abs(Long.parseLong(ppm.group(1))) <= ClockModel.MAX_PPM) {
      return Optional.of(Long.parseLong(ppm.group(1)));
    }
    text.ifPresent(wrong ->
        problems.add(
            node,
            "drift must be at most %dppm, as in 200ppm or -50ppm, not \"%s\""
                .formatted(ClockModel.MAX_PPM, wrong)));
    return Optional.empty();
  }

  /** Reads a signed, non-zero duration, in nanoseconds. */
  Optional<Long> jump(Node node) {
    Optional<String> text = scalars.text(node, "jump");
    if (text.isEmpty()) {
      return Optional.empty();
    }
    boolean back = text.get().startsWith("-");
    try {
      long nanos = Durations.parse(back ? text.get().substring(1) : text.get());
      if (nanos == 0) {
        problems.add(node, "jump must be longer than 0s");
        return Optional.empty();
      }
      return Optional.of(back ? -nanos : nanos);
    } catch (TextException e) {
      problems.add(node, e);
      return Optional.empty();
    }
  }
}
