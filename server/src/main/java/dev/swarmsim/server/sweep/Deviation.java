package dev.swarmsim.server.sweep;

import dev.swarmsim.simulator.text.Prose;
import java.util.Comparator;
import java.util.List;

/**
 * One way in which a run has gone wrong.
 *
 * @param subject completes the kind's phrase; failures with the same kind and subject have one
 *     cause
 * @param detail one line for the report
 */
record Deviation(Kind kind, String subject, String detail) {
  /** In the order in which they explain a failure. */
  enum Kind {
    DELETED("it deletes the data in %s"),
    STUCK("it %s"),
    DOUBLED("it creates %s more than once"),
    MISSING("it ends without %s"),
    LEFT_OVER("it leaves %s behind"),
    DIFFERENT("it leaves %s with other values"),
    EXPECTATION("it breaks the expectation %s"),
    STEP("the scenario's step in %s fails");

    private final String phrase;

    Kind(String phrase) {
      this.phrase = phrase;
    }
  }

  /** Returns those of the kind that best explains a failure. */
  static List<Deviation> chief(List<Deviation> all) {
    Kind first = all.stream().map(Deviation::kind).min(Comparator.naturalOrder()).orElseThrow();
    return all.stream().filter(one -> one.kind == first).toList();
  }

  /** Returns whether two failures share a chief deviation. */
  static boolean alike(List<Deviation> some, List<Deviation> others) {
    List<Deviation> second = chief(others);
    return chief(some).stream()
        .anyMatch(
            one ->
                second.stream()
                    .anyMatch(
                        other -> one.kind == other.kind && one.subject.equals(other.subject)));
  }

  /** Returns a clause such as "it ends without deployment/shop". */
  static String summary(List<Deviation> all) {
    List<Deviation> chief = chief(all);
    List<String> subjects = chief.stream().map(Deviation::subject).distinct().toList();
    return chief.getFirst().kind.phrase.formatted(Prose.list(subjects));
  }
}
