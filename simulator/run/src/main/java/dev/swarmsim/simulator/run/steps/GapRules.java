package dev.swarmsim.simulator.run.steps;

import dev.swarmsim.simulator.base.gap.Gap;
import dev.swarmsim.simulator.container.shell.ShellLine;
import dev.swarmsim.simulator.run.cluster.SimCluster;
import dev.swarmsim.simulator.run.stored.FirstWording;
import dev.swarmsim.simulator.scenario.Action;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds steps whose claim would hold only because something is not simulated.
 *
 * <p>Only a claim that something is absent is at risk: an expected error, {@code lacks}, or a line
 * that negates or counts. Output that a command does print would appear on a real cluster too.
 */
final class GapRules {
  /** The exit code with which the terminal ends at a program that is not simulated. */
  private static final int NOT_FOUND = 127;

  /** Shell syntax that turns an absence into output or success, such as {@code ! grep}. */
  private static final Pattern NEGATES =
      Pattern.compile(
          "(^|[;&( ])! |(test|\\[) -z |grep [^;]*(\\|\\| (?!true)|;.*\\$\\?)|\\bif [^;]*grep ");

  /**
   * Shell syntax that may depend on an absence, such as {@code | wc}. It matters only if the result
   * is known to be incomplete.
   */
  private static final Pattern MAY_NEGATE =
      Pattern.compile("\\| *wc\\b|\\|\\| (?!true)|\\$\\?|\\bif ");

  /** The exit codes that a container gets at a gap, in a text such as "Exited (127)". */
  private static final Pattern EXIT_OF_GAP = Pattern.compile("(?<![\\w.])12[57](?![\\w.])");

  private static final Pattern COUNTS_MATCHES = Pattern.compile("grep( -\\w+)* -\\w*c");

  private static final Pattern GREP =
      Pattern.compile("grep(?: -\\w+)* (?:['\"]([^'\"]+)|([^\\s;&|)]+))");

  private GapRules() {}

  /** Returns why a step proves nothing after a gap; empty if the step is still a valid test. */
  static Optional<String> whyItProvesNothing(
      SimCluster cluster, Action.Command step, String printed, Gap gap) {
    int exit = step.exit().orElse(0);
    boolean lacksSome = gap.isAtLeast(Gap.Effect.OMITS);
    boolean infers =
        !gap.stops()
            && (NEGATES.matcher(step.command()).find()
                || (lacksSome && MAY_NEGATE.matcher(step.command()).find())
                || (COUNTS_MATCHES.matcher(step.command()).find()
                    && (lacksSome || printed.lines().anyMatch("0"::equals))));
    if (!gap.stops() && lacksSome && step.shows().stream().anyMatch(EXIT_OF_GAP.asPredicate())) {
      return Optional.of("the real command may do otherwise, since " + gap.sentence());
    } else if (step.refused().isEmpty() && exit == 0 && step.lacks().isEmpty() && !infers) {
      return Optional.empty();
    } else if (!gap.isAtLeast(Gap.Effect.SKIPS)) {
      var names = new KnownNames(cluster, step);
      return subjects(step).stream()
          .filter(text ->
              gap.effect() == Gap.Effect.OMITS
                  ? !names.isMadeByUser(text)
                  : !names.hasOnlyKnownWords(text))
          .findFirst()
          .map(text ->
              (step.lacks().contains(text)
                      ? "it could not show \"" + text + "\""
                      : "the real command may do otherwise")
                  + ", since "
                  + gap.sentence());
    }
    String shown = "swarmsim: " + gap.sentence();
    // A single word may be only the name of the file or program.
    boolean quotesIt =
        Stream.concat(step.refused().stream(), step.shows().stream())
            .anyMatch(
                text -> text.strip().indexOf(' ') > 0 && FirstWording.commandPrinted(shown, text));
    boolean expectsIt =
        quotesIt || exit == ShellLine.NOT_SIMULATED || (step.isShell() && exit == NOT_FOUND);
    // An expected gap still hides what the real command would have printed.
    return expectsIt && step.lacks().isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the real command may do otherwise, since this one needs what is not simulated: "
                + gap.sentence());
  }

  /**
   * Returns the texts whose absence a step claims. These are its {@code lacks} and its grep
   * patterns, or else the last path or word of its command.
   */
  private static List<String> subjects(Action.Command step) {
    List<String> searched =
        Stream.concat(
                step.lacks().stream(),
                GREP.matcher(step.command())
                    .results()
                    .map(found -> found.group(found.group(1) == null ? 2 : 1)))
            .toList();
    List<String> words = List.of(step.command().strip().split("[\\s;'\"()]+", -1)).reversed();
    return !searched.isEmpty()
        ? searched
        : Stream.concat(
                words.stream().filter(word -> word.matches("[\\w.-]*/[\\w./-]+")),
                words.stream().filter(word -> word.matches("\\$?\\w.*")))
            .map(word -> word.replaceFirst(".*[/$]", ""))
            .limit(1)
            .toList();
  }
}
