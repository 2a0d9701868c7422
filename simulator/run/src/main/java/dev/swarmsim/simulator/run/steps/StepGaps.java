package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.scenario.Action;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the gap of a step: its own, or one that an earlier step has left in a variable or an image.
 */
final class StepGaps {
  private static final Pattern ASSIGNED = Pattern.compile("(\\w+)=\"?(?:\\$\\(|`)");
  private static final Pattern USED = Pattern.compile("\\$\\{?(\\w+)");
  private static final Pattern BUILT =
      Pattern.compile("\\b(?:build .*(?:-t|--tag)[ =]|commit [^;&|\\n]* )([\\w./-]+)");
  private static final Pattern NAMED = Pattern.compile("--name[ =]([\\w.-]+)");
  private static final Pattern READS_IMAGE = Pattern.compile("\\b(run|exec|create) ");
  private static final Pattern INSPECTS = Pattern.compile("docker (container |image )?inspect ");
  private static final Pattern VARIABLE_OF_IMAGE = Pattern.compile("[A-Z][A-Z0-9]*_[A-Z0-9_]+=?");

  private final Map<String, Gap> ofVariables = new TreeMap<>();

  /**
   * The gaps of images that were built or committed from incomplete files, and of their containers.
   */
  private final Map<String, Gap> ofImages = new TreeMap<>();

  /**
   * Returns the gravest gap of a finished step, and records it for the variables, images and
   * containers that the step has created.
   */
  Optional<Gap> ended(Action.Command step, Optional<Gap> reported) {
    String command = step.command();
    keep(ofImages, names(BUILT, command), reported.filter(gap -> gap.effect() == Gap.Effect.SKIPS));
    Optional<Gap> ofImage =
        Stream.of(command.split("[\\s:]+", -1))
            .map(ofImages::get)
            .filter(Objects::nonNull)
            .findFirst()
            .filter(_ -> READS_IMAGE.matcher(command).find());
    keep(ofImages, names(NAMED, command), ofImage);
    Optional<Gap> gravest =
        Stream.of(
                reported.stream(),
                ofImage.stream(),
                names(USED, command).map(ofVariables::get).filter(Objects::nonNull))
            .flatMap(gaps -> gaps)
            .max(Comparator.comparing(Gap::effect));
    keep(
        ofVariables,
        Stream.concat(step.as().stream(), names(ASSIGNED, command)),
        gravest.filter(gap -> !gap.stops()));
    return gravest.or(() -> ofInspection(step));
  }

  private static Stream<String> names(Pattern pattern, String command) {
    return pattern.matcher(command).results().map(found -> found.group(1));
  }

  private static void keep(Map<String, Gap> gaps, Stream<String> names, Optional<Gap> gap) {
    names.forEach(name -> gaps.compute(name, (_, _) -> gap.orElse(null)));
  }

  /** The output of inspect is complete, except for the variables of a public image. */
  private static Optional<Gap> ofInspection(Action.Command step) {
    boolean asks =
        INSPECTS.matcher(step.program() + " " + step.command()).find()
            && step.lacks().stream().anyMatch(VARIABLE_OF_IMAGE.asMatchPredicate());
    return Optional.of(new Gap("the real image may set more variables", Gap.Effect.OMITS))
        .filter(_ -> asks);
  }
}
