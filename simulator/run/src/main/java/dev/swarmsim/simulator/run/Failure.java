package dev.swarmsim.simulator.run;

import dev.swarmsim.simulator.run.stored.DaysAsHours;
import dev.swarmsim.simulator.run.stored.FirstWording;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The first failure of a run.
 *
 * @param check the failed check, as written in the scenario
 * @param timeNanos when, in virtual nanoseconds
 * @param text what was observed
 * @param signature identifies the kind of failure: the check and the first line of the text, with
 *     machine names, ids, times and numbers masked. It is stored in files, so it keeps the first
 *     wording of reworded messages
 */
public record Failure(String check, long timeNanos, String text, String signature) {
  private static final Pattern ID = Pattern.compile("\\b(?=[0-9a-z]*[0-9])[0-9a-z]{10,}\\b");
  private static final Pattern MACHINE = Pattern.compile("\\b(?:cp|[mwn])[0-9]+\\b");
  private static final Pattern HOST_NAME = Pattern.compile("[\\w-]++(?:\\.[\\w-]++)*+");
  private static final Pattern MACHINES =
      Pattern.compile("\\[?NODE(?:(?:, | and |, and )NODE)*\\]?");
  private static final Pattern DURATION =
      Pattern.compile("\\b(?:[0-9]+(?:\\.[0-9]+)?(?:h|ms|us|ns|m|s))+\\b");
  private static final Pattern NUMBER = Pattern.compile("[0-9]+(\\.[0-9]+)?");
  private static final int MAX_SIGNATURE_LENGTH = 200;

  /** Creates a failure and derives its signature. */
  public static Failure of(String check, long timeNanos, String text) {
    return new Failure(check, timeNanos, text, masked(FirstWording.of(headline(check, text))));
  }

  /**
   * Returns this failure with a signature that also masks the host names of an imported cluster.
   */
  Failure on(ClusterLayout cluster) {
    if (cluster.imported().isEmpty()) {
      return this;
    }
    Set<String> names = new HashSet<>(cluster.names());
    String nameless =
        HOST_NAME
            .matcher(FirstWording.of(headline(check, text)))
            .replaceAll(word -> names.contains(word.group()) ? "NODE" : word.group());
    return new Failure(check, timeNanos, text, masked(nameless));
  }

  /** Returns the kind of failure for display: like the signature, but in the current wording. */
  public String summary() {
    return masked(DaysAsHours.in(headline(check, text)));
  }

  private static String headline(String check, String text) {
    return text.isEmpty() ? check : check + ": " + text.lines().findFirst().orElse("");
  }

  private static String masked(String headline) {
    String nameless = MACHINE.matcher(ID.matcher(headline).replaceAll("ID")).replaceAll("NODE");
    String timeless = DURATION.matcher(nameless).replaceAll("TIME");
    String plain = NUMBER.matcher(MACHINES.matcher(timeless).replaceAll("NODE")).replaceAll("#");
    return plain.substring(0, Math.min(plain.length(), MAX_SIGNATURE_LENGTH));
  }
}
