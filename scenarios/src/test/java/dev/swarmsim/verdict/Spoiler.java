package dev.swarmsim.verdict;

import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The mistakes of a scenario's author. Each edits the text at one place. */
enum Spoiler {
  /** A condition gets a name that occurs in the file: a short name, an image or an inner port. */
  WRONG_NAME {
    @Override
    Optional<String> spoil(String text, RandomGenerator random) {
      return edit(
          text,
          "(?<=that: [^\\n]{0,80}(?:running|ready|replicas|updated|pending|answers)\\()[\\w-]+",
          random,
          name ->
              name.matches("\\d+")
                  ? "80"
                  : Experiment.pick(
                      random, List.of("nginx", name.replaceFirst(".*_", ""), name + "s")));
    }
  },

  /** A step waits for a condition that never comes true. */
  STEP_NEVER_RUNS {
    @Override
    Optional<String> spoil(String text, RandomGenerator random) {
      return edit(
          text,
          "(?m)(?<=^  - \\{)(?!.*when: ).*\\b(?:id|shows|lacks): .*",
          random,
          step -> "when: \"term > 900\", " + (random.nextBoolean() ? mayFail(step) : step));
    }
  },

  /** A command that may fail has two letters swapped. */
  MISTYPED_COMMAND {
    @Override
    Optional<String> spoil(String text, RandomGenerator random) {
      return edit(
          text,
          "(?m)(?<=^  - \\{)(?=.*\\b(?:id|shows|lacks): ).*(?:docker|kubectl): .*",
          random,
          step ->
              mayFail(
                  step.replaceFirst("((?:docker|kubectl): \"?[a-z]+ )([a-z])([a-z])", "$1$3$2")));
    }
  },

  /** The run has no end of its own, or ends a few seconds after its last time. */
  EARLY_END {
    @Override
    Optional<String> spoil(String text, RandomGenerator random) {
      String open = text.replaceFirst("(?m)^ends: .*\\n", "");
      return SecondOpinion.read(open)
          .map(scenario -> scenario.lastMentionedNanos() / 1_000_000_000 + random.nextInt(1, 9))
          .map(end -> random.nextBoolean() ? open : open + "ends: " + end + "s\n");
    }
  };

  /** Returns the text with the mistake; empty if it has no place for one. */
  abstract Optional<String> spoil(String text, RandomGenerator random);

  private static String mayFail(String step) {
    return step.contains("may-fail") ? step : "may-fail: true, " + step;
  }

  private static Optional<String> edit(
      String text, String regex, RandomGenerator random, UnaryOperator<String> change) {
    List<MatchResult> places = Pattern.compile(regex).matcher(text).results().toList();
    if (places.isEmpty()) {
      return Optional.empty();
    }
    MatchResult place = Experiment.pick(random, places);
    return Optional.of(
        text.substring(0, place.start())
            + change.apply(place.group())
            + text.substring(place.end()));
  }
}
